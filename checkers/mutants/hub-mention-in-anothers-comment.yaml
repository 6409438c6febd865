about: A link from another user's comment counts as a mention.
file: node/internal/apps/hub/mentions.go
find: " && *d.authorOf(comment) == *e.author"
replace: " && comment != nil"
scenario: trash-day
nodes: 24
caught_by: convergence
silent: [compute, delivery]
