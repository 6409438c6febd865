about: A holder who is away is waited for, and no other is asked.
file: node/replica/copy.go
find: |-
  if now < c.hedge {
replace: |-
  if now < c.hedge || len(c.witnesses) > 0 {
scenario: wide-graph
caught_by: availability
silent: [policy, convergence]
