about: Work with a period below a minute is done once.
file: node/kernel/scheduler.go
find: |-
  if p := s.every[j]; p > 0 {
replace: |-
  if p := s.every[j]; p > time.Minute {
scenario: calm-day
nodes: 30
set: {kernel: 2, fanout: "1"}
caught_by: delivery
silent: [policy, compute]
