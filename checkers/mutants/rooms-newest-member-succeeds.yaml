about: The newest member manages a room.
file: node/rights/group_members.go
find: for _, user := range p.Members() {
replace: for _, user := range slices.Backward(p.Members()) {
scenario: scenarios/testdata/rooms/succession.yaml
seeds: 1
caught_by: convergence
silent: [compute, delivery]
