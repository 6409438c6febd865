about: A space that was founded with an older charter erases nothing, even what is written after its upgrade.
file: node/erasure.go
find: 'if !feature.Erasure.InCharter(l.Charter().Version) ||'
replace: 'if !feature.Erasure.InCharter(l.Op(0).Charter.Version) ||'
scenario: checkers/mutants/scenarios/barely-erasable.yaml
seeds: 1
caught_by: gone
silent: [policy, no-framing]
property: gone/not-stored
says: taken less
