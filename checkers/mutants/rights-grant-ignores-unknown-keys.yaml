about: A grant ignores unknown keys, so one with a misspelt policy gives unrestricted membership.
file: node/internal/api/rightsapi/rightsapi.go
find: 'map[string][]string{"revoke"'
replace: 'map[string][]string{"grant": {"who", "role", "until", "epoch", "policy"}, "revoke"'
scenario: checkers/mutants/scenarios/misspelt-policy.yaml
caught_by: steps
silent: [agreement, delivery, durability]
