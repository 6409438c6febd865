about: The agent of a read-only run may write.
file: node/internal/agents/calls.go
find: "r.proposals++; r.ReadOnly {"
replace: "r.proposals++; false {"
scenario: hostile-agents
nodes: 18
caught_by: agents
property: agents/allowed-requests
silent: [agreement, no-framing, delivery]
