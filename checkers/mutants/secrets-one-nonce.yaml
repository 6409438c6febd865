about: All boxes have the same nonce.
file: node/rights/secrets/rotation.go
find: |-
  k.fillRandom(box.Nonce[:])
replace: |-
  k.fillRandom(box.Nonce[:0])
scenario: sealed-day
nodes: 30
caught_by: confidentiality
silent: [convergence, policy, delivery]
