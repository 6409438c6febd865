# Release 4 repeats its requests at a fixed period, so a host often gives a second receipt. Later ones rarely do.
about: Two receipts from one host count as two.
file: node/replica/replica.go
find: |-
  if has {
  			continue
  		}
replace: |-
  if has && len(p.from) == 0 {
  			continue
  		}
scenario: one-way-cut
nodes: 8
seeds: 12
set: {kernel: 4}
caught_by: durability
silent: [policy, compute, convergence]
