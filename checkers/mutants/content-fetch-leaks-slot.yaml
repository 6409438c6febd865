about: A fetch that has ended still counts towards the limit, so a node denies its fifth file.
file: node/internal/content/download.go
find: "return x == d })"
replace: "return x == d && len(d.fetches) == 0 })"
scenario: checkers/mutants/scenarios/many-fetches.yaml
seeds: 1
says: for a limit
caught_by: convergence
property: convergence/file-fetch-served
silent: [policy, agreement, delivery, durability]
