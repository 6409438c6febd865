about: An agent is stopped before it has reached the limit on proposals.
file: node/internal/agents/run.go
find: "r.proposals >= agent.MaxProposals"
replace: "r.proposals >= agent.MaxProposals-1"
scenario: hostile-agents
nodes: 18
caught_by: agents
property: agents/no-spurious-failure
silent: [agreement, no-framing, delivery]
