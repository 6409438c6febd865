about: When an author starts over with its receipt requests, it forgets the receipts that it has.
file: node/replica/replica.go
find: |2-
  		p.askedPeers = p.askedPeers[:0]
replace: |2-
  		p.askedPeers, p.from = p.askedPeers[:0], p.from[:0]
scenario: households
nodes: 60
caught_by: durability
silent: [convergence, policy, compute]
