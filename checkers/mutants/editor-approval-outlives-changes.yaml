about: A branch that has changed since its approval can be merged.
file: node/internal/apps/editor/review.go
find: "if !slices.ContainsFunc(standingReviews(s, proposal), sawAll) {"
replace: "if !slices.ContainsFunc(standingReviews(s, proposal), sawAll) && false {"
scenario: shared-document
nodes: 8
seeds: 8
caught_by: intent
property: intent/approved-only
silent: [policy, agreement, delivery, durability]
