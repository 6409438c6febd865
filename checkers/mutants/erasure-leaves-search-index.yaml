about: An erasure leaves the saved search index on the disk, with the words of the erased text.
file: node/erasure.go
find: 'if len(replaced) > 0 || len(erased) > 0 && !hasLoadedSnapshot {'
replace: 'if len(replaced) > 0 && hasLoadedSnapshot {'
scenario: checkers/mutants/scenarios/indexed-password.yaml
seeds: 1
caught_by: gone
silent: [policy, no-framing]
property: gone/not-stored
says: in the record cache/state/
