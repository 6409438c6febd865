about: What the rights refuse is admitted.
file: node/journal/journal.go
find: |-
  if reason := j.authorizer.Judge(l, e); reason != "" {
replace: |-
  if reason := j.authorizer.Judge(l, e); reason == step.RefuseBody {
scenario: trespassers
nodes: 30
opens_to: trespasser
caught_by: policy
silent: [compute]
