about: An agent may make one proposal more than the limit.
file: node/internal/agents/run.go
find: "r.proposals >= agent.MaxProposals"
replace: "r.proposals > agent.MaxProposals"
scenario: hostile-agents
nodes: 18
caught_by: agents
property: agents/limits
silent: [agreement, no-framing, delivery]
