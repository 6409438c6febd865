about: What two people deleted is back for everybody who saw both deletions, once one of the two turns out to have had no right to it.
file: node/graph/graph.go
find: |2-
  			x.deletes--
  			g.reindex(e)
replace: |2-
  			x.deletes = 0
  			g.reindex(e)
scenario: purge
caught_by: convergence
silent: [policy]
seeds: 8
