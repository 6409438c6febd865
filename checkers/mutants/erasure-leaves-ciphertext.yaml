about: An erasure drops text from memory, but leaves its encrypted copy on the disk.
file: node/journal/payloads.go
find: 'if erased != o && e.record > 1 ||'
replace: 'if erased != o && e.record > 1 && o.Kind != op.Sealed ||'
scenario: checkers/mutants/scenarios/barely-erasable.yaml
seeds: 1
caught_by: gone
silent: [policy, no-framing]
property: gone/not-stored
says: encrypted
