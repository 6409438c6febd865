about: When a second grant of a person becomes void her remembered role is used, so her writes keep their effect on some nodes and not on others.
file: node/rights/effect.go
find: "\tclear(f.roleMemo)\n"
replace: ""
scenario: turncoats
seeds: 6
caught_by: policy
silent: [delivery, durability]
