about: The title of a heading outlasts its erased text, if an accepted suggestion has removed the heading.
file: node/internal/apps/trash/titles.go
find: "return verdictOf(r.isOutdatedTitle(p))"
replace: "return inUse"
scenario: scenarios/testdata/stories/heading-removed-by-a-suggestion.yaml
caught_by: gone
property: gone/not-stored
silent: [policy, convergence, delivery, durability]
