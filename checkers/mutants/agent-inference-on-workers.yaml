about: An agent's inferences go to workers although the user did not ask for that.
file: node/internal/agents/calls.go
find: "r.compute(c.Model, c.Input, r.Verify != \"\","
replace: "r.compute(c.Model, c.Input, true,"
scenario: hostile-agents
nodes: 18
caught_by: agents
property: agents/local-by-default
silent: [agreement, no-framing, delivery]
