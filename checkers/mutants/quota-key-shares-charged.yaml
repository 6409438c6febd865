about: Key shares spend the quota of the members that must sign them.
file: node/rights/quota.go
find: "s.charter.Secrecy != op.Plain"
replace: "s.charter.Secrecy == op.Plain"
scenario: sealed-quotas
caught_by: policy
silent: [no-framing, durability]
property: policy/justified-denial
