about: When two neighbours dial each other simultaneously, each ignores the heads that arrive on the other's primary link.
file: node/gossip/gossip.go
find: |2-
  	if log == nil || !l.Open(h.Space) || log.HeadsDigest() == h.Digest {
replace: |2-
  	if log == nil || !l.First(h.Space) || log.HeadsDigest() == h.Digest {
scenario: households
set: {kernel: 2}
caught_by: delivery
silent: [policy, compute]
