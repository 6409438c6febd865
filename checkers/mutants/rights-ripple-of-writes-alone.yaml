about: When a grant becomes void, the writes that depend on it stay in effect.
file: node/rights/effect.go
find: "return i < r.at &&"
replace: "return i >= r.at &&"
scenario: revoked
caught_by: policy
silent: [compute, durability, delivery]
