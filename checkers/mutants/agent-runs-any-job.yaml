about: An agent may run any job of the device as an inference.
file: node/internal/agents/calls.go
find: "if !r.host.IsModel(c.Model) {"
replace: "if c.Model == \"\" {"
scenario: hostile-agents
nodes: 18
caught_by: agents
property: agents/faithful-calls
silent: [agreement, no-framing, delivery]
