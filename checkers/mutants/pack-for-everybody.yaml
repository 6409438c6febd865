about: Packs are also sent to old releases, which cannot decode them.
file: node/gossip/gossip.go
find: |2-
  l.Version >= wire.V2, syncOps
replace: |2-
  l.Version >= wire.V1, syncOps
scenario: mixed-kernels
set: {kernel: 2}
caught_by: delivery
silent: [policy, compute]
