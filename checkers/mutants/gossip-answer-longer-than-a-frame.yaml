about: Who lacks more than a pack may hold is answered with one that is too long, over and over.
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
