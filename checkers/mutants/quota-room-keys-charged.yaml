about: The key shares of a private room spend the quota of the members that must sign them.
file: node/rights/quota.go
find: "kind == op.KeysPrivate || "
replace: ""
scenario: checkers/mutants/scenarios/room-quota.yaml
seeds: 1
caught_by: policy
silent: [no-framing, durability]
property: policy/justified-denial
