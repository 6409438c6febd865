about: A contact that replicates several spaces is remembered only for the first, and never dialled for the others.
file: node/overlay/overlay.go
find: |2-
  	cfg.Spaces = slices.Compact(cfg.Spaces)
replace: |2-
  	cfg.Spaces = slices.Compact(cfg.Spaces)
  	named := map[step.Addr]bool{} // a peer of several spaces is named for each of them; one connection is enough
  	cfg.Contacts = slices.DeleteFunc(slices.Clone(cfg.Contacts), func(c Contact) bool {
  		again := named[c.Peer]
  		named[c.Peer] = true
  		return again
  	})
scenario: pairs
nodes: 60
set: {kernel: 2}
caught_by: delivery
silent: [policy, compute]
