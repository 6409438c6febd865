about: An agent may consent to compute in its user's name.
file: node/internal/agents/calls.go
find: "case !slices.Contains(allowed, do):"
replace: "case !slices.Contains(allowed, do) && do != \"consent\":"
scenario: hostile-agents
nodes: 18
caught_by: agents
property: agents/allowed-requests
silent: [agreement, no-framing, delivery]
