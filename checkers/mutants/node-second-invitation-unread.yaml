about: Of a second invitation to a space the contacts are left out.
file: node/node.go
find: |2-
  		if err == nil {
  			n.graphs[log] = graph.Over(log, n.cfg.Kernel.Known)
  			if n.cfg.Index {
  				n.graphs[log].IndexWords()
  			}
  		}
replace: |2-
  		if err != nil {
  			continue // it is held already
  		}
  		n.graphs[log] = graph.Over(log, n.cfg.Kernel.Known)
  		if n.cfg.Index {
  			n.graphs[log].IndexWords()
  		}
scenario: old-invitations
caught_by: convergence
silent: [policy, compute]
