about: A file is reported as durable as soon as its operation is.
file: node/internal/content/publish.go
find: "it.Pins&own == 0 || s.durable(it) {"
replace: "it.Pins&own == 0 || it.stored {"
scenario: scenarios/examples/files.yaml
seeds: 1
caught_by: durability
property: durability/content-on-disk
silent: [policy, agreement, delivery]
