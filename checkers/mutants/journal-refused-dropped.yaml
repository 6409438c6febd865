about: What the disk refused is not written again.
file: node/journal/disk.go
find: |2-
  		d.unwritten = append(c.entries, d.unwritten...)
replace: |2-
  		d.unwritten = append(d.unwritten[:0], d.unwritten...)
scenario: full-disk
caught_by: durability
silent: [policy, convergence]
