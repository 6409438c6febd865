about: An element whose deletion was void is live again, and found by nobody (NODE-3).
file: node/graph/graph.go
find: |-
  x.deletes--
  			g.reindex(e)
replace: |-
  if x.deletes--; x.deletes > 0 {
  				g.reindex(e)
  			}
scenario: revoked
caught_by: convergence
silent: [policy, compute, durability]
