about: A node with many spaces fills all its slots with neighbours of the first few.
file: node/overlay/overlay.go
find: |2-
  	return len(o.links)+reserved < o.cfg.Degree
replace: |2-
  	return len(o.links) < o.cfg.Degree
scenario: many-circles
set: {kernel: 2}
caught_by: convergence
silent: [policy, compute]
