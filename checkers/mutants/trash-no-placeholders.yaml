about: What others wrote vanishes with the creation of its channel or document.
file: node/graph/placeholders.go
find: 'g.placeholders.uses[e] > 0)'
replace: 'false)'
scenario: scenarios/examples/placeholders.yaml
seeds: 1
caught_by: convergence
silent: [delivery, durability]
