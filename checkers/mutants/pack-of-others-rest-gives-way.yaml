about: A pack of operations on which others rest gives way on a full disk.
file: node/journal/compaction.go
find: |2-
  			record := records[i] 
replace: |2-
  			record := records[i] &^ 1 
scenario: worn-disk
nodes: 60
seeds: 20
set: {kernel: 2}
caught_by: durability
silent: [policy, compute]
