about: An agent gets past the checks of its request by writing a key in upper case, which handlers also accept.
file: node/internal/agents/calls.go
find: "\"abcdefghijklmnopqrstuvwxyz_\""
replace: "\"abcdefghijklmnopqrstuvwxyz_S\""
scenario: hostile-agents
nodes: 18
caught_by: agents
property: agents/own-space
silent: [agreement, no-framing, delivery]
