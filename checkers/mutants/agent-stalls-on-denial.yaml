about: A run whose request is denied never goes on.
file: node/internal/agents/calls.go
find: "\t\tr.answer(agent.Denied, reply.Body)\n"
replace: ""
scenario: hostile-agents
nodes: 18
caught_by: agents
property: agents/runs-end
silent: [agreement, no-framing, delivery]
