about: By strong removal admins who remove each other both stay.
file: node/rights/resolver.go
find: "decree := yes"
replace: "decree := map[bool]truth{true: yes}[s.charter.Resolver == op.Power]"
scenario: duels
caught_by: policy
silent: [compute, delivery]
