about: A certificate counts as work, so the voters never rest.
file: node/internal/finality/finality.go
find: return x.Covering(i) == nil && NeedsCover(x.log.Op(i))
replace: return x.Covering(i) == nil
scenario: checkpoints
nodes: 12
caught_by: finality
property: finality/no-idle-checkpoints
silent: [policy, convergence, durability]
