about: Where several causal pasts merge, only the rights operations of the last one are kept.
file: node/rights/bitset.go
find: t.union[i] |= w
replace: t.union[i] = w
scenario: revoked
caught_by: policy
silent: [compute, durability, delivery]
