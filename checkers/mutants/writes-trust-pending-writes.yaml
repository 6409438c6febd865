about: A write is denied because of an uncommitted one, which the disk then refuses.
file: node/request.go
find: "if n.mustQueue(route, r) {"
replace: |-
  if n.mustQueue(route, r) {
  if r.Name == "withdraw_invitation" { return step.DenyNoChange.Errorf("the invitation is already withdrawn") }
scenario: checkers/mutants/scenarios/withdrawals-on-full-disk.yaml
caught_by: convergence
property: convergence/subscription-requests
silent: [policy, agreement, delivery, durability]
