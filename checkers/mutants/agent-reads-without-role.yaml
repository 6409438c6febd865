about: The agent of a user who has no role in a space may read it.
file: node/internal/agents/calls.go
find: "if r.host.Role(r.log) == op.None {"
replace: "if r.host.Role(r.log) == op.None && false {"
scenario: hostile-agents
nodes: 18
caught_by: agents
property: agents/read-rights
silent: [agreement, no-framing, delivery]
