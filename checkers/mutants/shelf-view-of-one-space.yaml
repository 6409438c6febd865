about: A view across spaces leaves out all fetched ones but the first.
file: node/across.go
find: |-
  joined(append(held, fetched...))
replace: |-
  joined(append(held, fetched[:min(1, len(fetched))]...))
scenario: nothing-new
nodes: 30
caught_by: availability
silent: [policy, convergence]
