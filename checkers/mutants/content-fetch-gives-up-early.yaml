about: A fetch fails unless a holder has answered by the next tick, although the author is reachable.
file: node/internal/content/download.go
find: "case idle >= stallTimeout && !slices"
replace: "case idle >= transferTick && len(d.fetches) > 0 && !slices.ContainsFunc(d.sources, untried), idle >= stallTimeout && !slices"
scenario: checkers/mutants/scenarios/many-fetches.yaml
seeds: 1
caught_by: convergence
property: convergence/file-fetch-served
silent: [policy, agreement, delivery, durability]
