about: Messages are given the least likely label.
file: gpu/device/cpu_classify.go
find: |-
  if s > scores[label] {
replace: |-
  if s < scores[label] {
scenario: lying-workers
nodes: 30
caught_by: compute
silent: [policy, convergence, delivery, durability]
