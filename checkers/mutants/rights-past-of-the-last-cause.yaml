about: Where several pasts meet, only the rights operations that the last of them holds are remembered.
file: node/rights/bitset.go
find: t.union[i] |= w
replace: t.union[i] = w
scenario: revoked
caught_by: policy
silent: [compute, durability, delivery]
