about: A node keeps the unfinished frames of all its links, however large they are together.
file: node/overlay/fragmentation.go
find: |-
  if total <= maxReassemblyBytes {
replace: |-
  if total <= 1000*maxReassemblyBytes {
scenario: fragmenters
opens_to: fragmenter
caught_by: bounds
property: bounds/queue-lengths
silent: [policy, convergence]
