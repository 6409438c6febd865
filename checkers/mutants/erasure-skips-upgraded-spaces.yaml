about: A space that was founded with an older charter erases nothing, even what is written after its upgrade.
file: node/erasure.go
find: 'if l.Charter().Version < op.CharterV3 ||'
replace: 'if l.Op(0).Charter.Version < op.CharterV3 ||'
scenario: checkers/mutants/scenarios/barely-erasable.yaml
seeds: 1
caught_by: gone
silent: [policy, no-framing]
property: gone/not-stored
says: taken less
