about: An answer that was cut by its bytes is taken for the last of a catch-up.
file: node/gossip/gossip.go
find: |2-
  	if log := g.journal.Log(space); fresh > 0 && log != nil {
replace: |2-
  	if log := g.journal.Log(space); fresh > 0 && offered >= syncOps && log != nil { // a smaller answer was the last
scenario: offline
set: {kernel: 2}
caught_by: delivery
silent: [policy, compute]
