about: What lies behind a damaged record on the disk is not read back.
file: node/journal/recovery.go
find: |2-
  			s.bad = append(s.bad, r)
replace: |2-
  			s.bad = append(s.bad, r)
  			break
scenario: bad-disk
caught_by: durability
silent: [policy, compute, convergence]
