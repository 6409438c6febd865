about: A renewal does not count for a write, even if the write's checkpoint covers it.
file: node/rights/continuity.go
find: "\tcandidates := s.renewalsFor(x, c)\n"
replace: "\tcandidates := s.renewalsFor(x, c)\n\tif s.checkpoints != nil {\n\t\treturn false\n\t}\n"
scenario: checkers/mutants/scenarios/final-renewals.yaml
caught_by: policy
property: policy/allowed-work-kept
silent: [finality, durability]
