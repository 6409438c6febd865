# On kernel 3 the links outnumber the neighbours, for anchors are among them, so that the added condition all but always holds.
about: Once an author asked as many neighbours for a receipt as it has, it asks nobody a second time.
file: node/replica/replica.go
find: |-
  if r.addTargets(p, links); len(r.targets) < r.cfg.Receipts+r.cfg.Spare {
replace: |-
  if r.addTargets(p, links); len(r.targets) < r.cfg.Receipts+r.cfg.Spare && len(p.askedPeers) < len(links) {
scenario: households
nodes: 60
set: {kernel: 2}
caught_by: durability
silent: [policy, compute]
