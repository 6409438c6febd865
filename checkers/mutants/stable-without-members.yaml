about: Operations count as stable although members have not seen them.
file: node/rights/rights.go
find: |-
  if role >= Member {
replace: |-
  if role > Member {
scenario: shuffled
caught_by: convergence
silent: [policy, compute, delivery, durability]
