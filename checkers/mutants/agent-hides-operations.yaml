about: The last reply does not tell the user which operations the agent signed.
file: node/internal/agents/run.go
find: "append([][]byte{}, r.signed...)"
replace: "[][]byte{}"
scenario: hostile-agents
nodes: 18
caught_by: agents
property: agents/faithful-result
silent: [agreement, no-framing, delivery]
