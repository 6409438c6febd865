about: Retries stop at the first operation that has no neighbour to ask, so later operations starve.
file: node/replica/replica.go
find: |2-
  		if now >= p.askedAt+r.cfg.Retry {
  			r.ask(p, now, out)
replace: |2-
  		if now >= p.askedAt+r.cfg.Retry {
  			if r.ask(p, now, out); len(r.targets) == 0 {
  				return r.cfg.Retry // no link has room: those behind it would find none either
  			}
scenario: cramped
nodes: 60
caught_by: durability
silent: [convergence, policy, compute]
