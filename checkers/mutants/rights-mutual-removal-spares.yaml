about: Under strong removal, admins who remove each other both stay.
file: node/rights/resolver.go
find: "override := yes"
replace: "override := map[bool]ternary{true: yes}[s.charter.Resolver == op.Power]"
scenario: duels
caught_by: policy
silent: [compute, delivery]
