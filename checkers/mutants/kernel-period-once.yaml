about: Work with a period below a minute is done once.
file: node/kernel/scheduler.go
find: |-
  if p := s.period[j]; p > 0 {
replace: |-
  if p := s.period[j]; p > time.Minute {
scenario: calm-day
nodes: 30
caught_by: reconciliation
silent: [policy, compute]
