about: When an identity's second grant becomes void, its cached role is used, so its writes stay in effect on some nodes but not on others.
file: node/rights/effect.go
find: "\tclear(f.roleMemo)\n"
replace: ""
scenario: turncoats
seeds: 6
caught_by: policy
silent: [delivery, durability]
