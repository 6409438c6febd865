about: An admin that retaliates against its remover also removes the other members that its revoke names.
file: node/rights/resolver.go
find: "\t\tv.overrides[c.removal] = override"
replace: "\t\tfor _, x := range s.rightsOps[c.op].targets {\n\t\t\tv.overrides[removal{c.op, x}] = override\n\t\t}"
scenario: backdaters
seeds: 4
caught_by: policy
silent: [compute, delivery]
