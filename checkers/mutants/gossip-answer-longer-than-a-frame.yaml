about: A neighbour that lacks more than one pack is repeatedly sent a pack that is too long.
file: node/gossip/gossip.go
find: "ops, bytes = packOps, packBytes"
replace: "ops, bytes = 4*packOps, 8<<20"
scenario: long-history
set: {kernel: 2}
caught_by: convergence
silent: [policy, compute]
