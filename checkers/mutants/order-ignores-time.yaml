about: Writes are in logical order only, so what an offline device wrote a minute later loses.
file: node/internal/stamps/stamps.go
find: return max(o.WallMS, 0)
replace: return min(max(o.WallMS, 0), 1)
scenario: scenarios/testdata/later-wins/offline-value.yaml
seeds: 1
caught_by: convergence
property: convergence/later-wins
says: with a right clock
silent: [policy, delivery, durability]
