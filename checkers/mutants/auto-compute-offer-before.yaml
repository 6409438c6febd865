# ARITHMETIC_BASE, drawn by chance: see auto/drawn.yaml.
file: node/compute/offers.go
find: |-
  for n := at + 1; n != 0; n = o.all[n-1].previous {
replace: |-
  for n := at - 1; n != 0; n = o.all[n-1].previous {
about: The offer before a device's own is read instead.
scenario: lending
caught_by: panic
silent: [policy, compute]
