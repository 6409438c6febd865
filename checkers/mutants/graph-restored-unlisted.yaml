about: An element whose deletion was void is live again, and found by nobody (NODE-3).
file: node/graph/deletions.go
find: 'g.reindex(e)'
replace: 'if x.deletes > 0 { g.reindex(e) }'
scenario: revoked
caught_by: convergence
silent: [policy, compute, durability]
