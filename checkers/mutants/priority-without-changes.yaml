about: A priority subgraph contains the creation of its elements, but no later change.
file: node/replica/priority_subgraph.go
find: |-
  return p.Has(log, m.Element)
replace: |-
  return slices.Contains(p, m.Type)
scenario: priority-beacons
nodes: 30
caught_by: availability
silent: [policy, convergence, linearizability]
