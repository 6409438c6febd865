about: A page with one link gives half of its rank.
file: gpu/device/cpu_pagerank.go
find: |-
  given[i] = d / max(links[i], 1)
replace: |-
  given[i] = d / max(links[i], 2)
scenario: lending
caught_by: compute
silent: [policy, convergence, delivery, durability]
