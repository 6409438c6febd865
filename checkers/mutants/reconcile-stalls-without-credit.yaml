about: A supplier that ran out of credit does not go on when it comes.
file: node/gossip/supply.go
find: "p.supplier.packs > 0"
replace: "p.supplier.packs > supplyPacks"
scenario: long-history
set: {kernel: "3"}
nodes: 20
caught_by: reconciliation
silent: [policy]
