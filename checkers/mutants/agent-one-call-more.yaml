about: An agent may make one host call more than the limit.
file: node/internal/agents/run.go
find: "r.calls >= agent.MaxCalls"
replace: "r.calls > agent.MaxCalls"
scenario: hostile-agents
nodes: 18
caught_by: agents
property: agents/limits
silent: [agreement, no-framing, delivery]
