about: What a linked device writes is not its user's.
file: node/journal/attribution.go
find: "if a.AsDevice {"
replace: "if a.AsDevice && a.Principal == nil {"
scenario: comings-and-goings
caught_by: convergence
silent: [delivery]
