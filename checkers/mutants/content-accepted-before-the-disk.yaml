about: The commit of an operation leaves out the chunks of its content.
file: node/internal/content/publish.go
find: "return append(slices.Clone(p.written), p.head.record(id))"
replace: "return []step.Record{p.head.record(id)}"
scenario: scenarios/examples/files.yaml
seeds: 1
caught_by: durability
property: durability/content-on-disk
silent: [policy, agreement, delivery]
