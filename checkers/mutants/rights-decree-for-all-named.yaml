about: Who strikes back at the admin who removed her takes along the members whom she names beside.
file: node/rights/resolver.go
find: "\t\tv.decrees[c.removal] = decree"
replace: "\t\tfor _, x := range s.rules[c.rule].named {\n\t\t\tv.decrees[removal{c.rule, x}] = decree\n\t\t}"
scenario: backdaters
seeds: 4
caught_by: policy
silent: [compute, delivery]
