about: A suggestion can be accepted although another has replaced its text.
file: node/internal/apps/editor/review.go
find: "if isOutdated(s, doc, proposal) {"
replace: "if isOutdated(s, doc, proposal) && false {"
scenario: shared-document
nodes: 8
caught_by: intent
property: intent/rival-suggestions
silent: [policy, agreement, delivery, durability]
