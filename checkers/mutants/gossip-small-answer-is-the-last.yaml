about: A response that was cut short by its byte limit is treated as the end of a catch-up.
file: node/gossip/gossip.go
find: |2-
  	if log := g.journal.Log(space); fresh > 0 && log != nil {
replace: |2-
  	if log := g.journal.Log(space); fresh > 0 && offered >= syncOps && log != nil { // a smaller answer was the last
scenario: offline
set: {kernel: 2}
caught_by: delivery
silent: [policy, compute]
