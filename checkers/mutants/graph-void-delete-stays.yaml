about: A deletion that turns void still deletes.
file: node/graph/deletions.go
find: 'uint32(int(x.deletes) + sign)'
replace: 'uint32(int(x.deletes) + max(sign, 0))'
scenario: revoked
caught_by: convergence
silent: [policy, compute, delivery, durability]
