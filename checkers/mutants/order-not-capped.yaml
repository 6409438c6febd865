about: No checkpoint caps a time, so a clock that is a day fast wins against what is written a minute later.
file: node/internal/stamps/stamps.go
find: if covering != nil && isAhead(own, covering) {
replace: if covering != nil && isAhead(own, covering) && own < 0 {
scenario: scenarios/testdata/later-wins/fast-clock.yaml
seeds: 1
caught_by: convergence
property: convergence/later-wins
says: with a right clock
silent: [policy, delivery, durability]
