about: A job that is asked for again while its timer runs is put off each time.
file: node/kernel/scheduler.go
find: |-
  if s.armed[j] {
  		return
replace: |-
  if s.period[j] > 0 {
  		return
scenario: drafting
nodes: 40
caught_by: durability
silent: [policy, compute]
