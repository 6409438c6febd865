about: The voters stay when an owner moves the space.
file: node/internal/voting/proposal.go
find: if next.Quorum == v.tip.Voters.Quorum && slices.Equal(next.Members, v.tip.Voters.Members) {
replace: if next.Quorum == v.tip.Voters.Quorum {
scenario: space-migration
nodes: 20
caught_by: finality
property: finality/voters-follow-placement
silent: [policy, convergence, durability]
