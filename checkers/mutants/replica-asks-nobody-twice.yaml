# On kernel 3 the links outnumber the neighbours, for anchors are among them, so that the added condition all but always holds.
about: Once an author has asked all its neighbours for a receipt, it never asks any of them again.
file: node/replica/replica.go
find: |-
  if r.addTargets(p, links, now); len(r.targets) < r.wantedFor(p, now) {
replace: |-
  if r.addTargets(p, links, now); len(r.targets) < r.wantedFor(p, now) && len(p.askedPeers) < len(links) {
scenario: households
nodes: 60
seeds: 10
set: {kernel: 2}
caught_by: durability
silent: [policy, compute]
