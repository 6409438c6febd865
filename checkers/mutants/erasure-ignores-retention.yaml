about: Scheduled text is erased by the next checkpoint, while it is still in the trash.
file: node/rights/erasures.go
find: "latest) + retention.Milliseconds()"
replace: "latest) + 1"
scenario: erasure-day
nodes: 12
caught_by: finality
property: finality/erasure-proven
silent: [compute, delivery]
