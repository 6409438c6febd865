about: An appointed owner has a quota, and can neither move the space nor force a checkpoint.
file: node/rights/succession.go
find: "return s.roleAt(x, set) == Owner"
replace: "return s.roleAt(x, set) == Owner && s.identities[x].founder == Owner"
scenario: scenarios/testdata/membership/handover.yaml
caught_by: policy
silent: [delivery]
