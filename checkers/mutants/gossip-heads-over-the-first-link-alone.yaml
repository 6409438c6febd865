about: Of two neighbours who dialled each other at the same moment, each passes over the heads that come over the other's first link.
file: node/gossip/gossip.go
find: |2-
  	if log == nil || !l.Open(h.Space) || log.HeadsDigest() == h.Digest {
replace: |2-
  	if log == nil || !l.First(h.Space) || log.HeadsDigest() == h.Digest {
scenario: households
set: {kernel: 2}
caught_by: delivery
silent: [policy, compute]
