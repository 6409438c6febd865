about: Neighbours with the same number of operations count as equal, whatever their digests.
file: node/gossip/gossip.go
find: |-
  if log == nil || !l.Open(h.Space) || log.HeadsDigest() == h.Digest {
replace: |-
  if log == nil || !l.Open(h.Space) || int(h.Count) == log.Count() {
scenario: halves
nodes: 60
set: {kernel: 2}
caught_by: delivery
silent: [policy, compute]
