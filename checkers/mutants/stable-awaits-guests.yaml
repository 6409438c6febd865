about: Guests, who can sign nothing, keep operations from ever being stable.
file: node/rights/rights.go
find: |-
  if role >= Member {
replace: |-
  if role >= Guest {
scenario: shuffled
caught_by: convergence
silent: [policy, compute, delivery, durability]
