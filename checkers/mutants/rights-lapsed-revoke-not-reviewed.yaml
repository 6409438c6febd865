about: What a revoke voided stays void when the revoke becomes void itself.
file: node/rights/effect.go
find: "binds != (counted.has(k)"
replace: "binds && !(counted.has(k)"
scenario: purge
seeds: 4
caught_by: policy
silent: [compute, delivery]
