about: The outsiders that keep a file of a private room are not told of its withdrawal, and keep it for ever.
file: node/internal/content/release.go
find: "&& it.concealed && it.Notice == nil {"
replace: "&& it.concealed && it.Notice != nil {"
scenario: checkers/mutants/scenarios/private-file.yaml
seeds: 1
caught_by: convergence
property: convergence/file-released
silent: [policy, agreement, delivery, durability]
