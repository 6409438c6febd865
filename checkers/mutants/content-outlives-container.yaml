about: A node that has seen a file live misses the deletion of its room or message, and keeps the content.
file: node/internal/content/release.go
find: "append(containers(id, first.Created.Mutations), first.ID)"
replace: "[]op.Element{first.ID}"
scenario: checkers/mutants/scenarios/containers-deleted.yaml
seeds: 3
caught_by: convergence
property: convergence/file-released
silent: [policy, agreement, delivery, durability]
