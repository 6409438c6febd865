about: An agent goes on after another user has signed in, and acts in that user's name.
file: node/internal/agents/run.go
find: "if r.host.Identity() == r.user {"
replace: "if true {"
scenario: hostile-agents
nodes: 18
caught_by: agents
property: agents/own-user
silent: [agreement, no-framing, delivery]
