about: A job that is asked for again while its timer runs is put off each time.
file: node/kernel/scheduler.go
find: |-
  if s.armed[j] {
  		return
replace: |-
  if s.every[j] > 0 {
  		return
scenario: power-loss
nodes: 60
set: {kernel: 2}
caught_by: delivery
silent: [policy, compute]
