about: An agent may subscribe, which outlasts its run and uses up the node's subscriptions.
file: node/internal/agents/calls.go
find: "case fields[\"subscribe\"] != nil:"
replace: "case false:"
scenario: hostile-agents
nodes: 18
caught_by: agents
property: agents/allowed-requests
silent: [agreement, no-framing, delivery]
