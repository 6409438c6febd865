about: A link shows a block's vertex, which an accepted suggestion leaves as it was, instead of reading its document.
file: node/internal/apps/kit/links.go
find: "case s.describesFromDocument(t):"
replace: "case s.describesFromDocument(t) && t.deleted:"
scenario: scenarios/testdata/stories/heading-removed-by-a-suggestion.yaml
caught_by: convergence
property: convergence/links-to-blocks
silent: [policy, delivery, durability]
