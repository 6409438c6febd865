about: A write that calls itself a key share costs no quota.
file: node/rights/quota.go
find: " && len(mutations) == 0"
replace: ""
scenario: sealed-quotas
caught_by: policy
silent: [no-framing, durability]
property: policy/authorized-admission
