about: A cap lowers only the first time that it affects. The writes that followed keep the time of the fast clock.
file: node/internal/stamps/stamps.go
find: changed = append(changed, t.log.Op(entry).ID)
replace: return append(changed, t.log.Op(entry).ID)
scenario: scenarios/testdata/later-wins/fast-clock.yaml
seeds: 1
caught_by: convergence
property: convergence/later-wins
silent: [policy, delivery, durability]
