about: Inbound peers can take all of a host's slots, leaving it no neighbour that it chose itself.
file: node/overlay/overlay.go
find: |2-
  	own := min(o.cfg.Dials*len(o.cfg.Spaces), o.cfg.Degree/2)
  	return same < maxConnsPerPeer && inbound < o.cfg.Degree-own && len(o.links)+min(own, o.missingLinks()) < o.cfg.Degree
replace: |2-
  	return same < maxConnsPerPeer && len(o.links) < o.cfg.Degree
scenario: squatters
set: {kernel: 2}
caught_by: delivery
silent: [policy, compute]
