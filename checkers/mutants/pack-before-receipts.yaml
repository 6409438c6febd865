about: What a user said is packed before it is durable, and the next life takes it for durable.
file: node/journal/compaction.go
find: |2-
  x.record/2 > d.durableMark
replace: |2-
  x.record/2 > 1<<30
scenario: offline
caught_by: durability
silent: [policy, compute]
