about: A neighbour that lacks more than one pack is repeatedly sent a pack that is too long.
file: node/gossip/gossip.go
find: |2-
  	packOps         = op.MaxPack // the same, if the response is a pack
  	packBytes       = 144 << 10
replace: |2-
  	packOps   = 4 * op.MaxPack // the same, if the response is a pack
  	packBytes = 8 << 20
scenario: long-history
set: {kernel: 2}
caught_by: convergence
silent: [policy, compute]
