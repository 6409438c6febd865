about: Asking again for receipts ends at the first operation for which there is nobody to ask, so that those saved after it have no turn.
file: node/replica/replica.go
find: |2-
  		if now >= p.askedAt+r.cfg.Retry {
  			r.ask(p, now, out)
  		}
replace: |2-
  		if now >= p.askedAt+r.cfg.Retry {
  			if r.ask(p, now, out); len(r.targets) == 0 {
  				return r.cfg.Retry // no link has room: those behind it would find none either
  			}
  		}
scenario: cramped
nodes: 60
caught_by: durability
silent: [convergence, policy, compute]
