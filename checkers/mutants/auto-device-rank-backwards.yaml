# INCREMENT_DECREMENT, drawn by chance: see auto/drawn.yaml.
file: gpu/device/cpu_pagerank.go
find: |-
  free[to]++
replace: |-
  free[to]--
about: "Links are filled in backwards, beyond the first."
scenario: lending
caught_by: panic
silent: [policy, compute]
