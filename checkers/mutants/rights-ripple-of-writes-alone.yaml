about: When a grant turns void, what was written on the strength of it stays.
file: node/rights/effect.go
find: "return i < r.at }"
replace: "return i >= r.at }"
scenario: revoked
caught_by: policy
silent: [compute, durability, delivery]
