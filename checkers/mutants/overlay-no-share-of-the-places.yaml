about: Who is in many spaces fills all places with neighbours of the first ones.
file: node/overlay/overlay.go
find: |2-
  	return len(o.links)+reserved < o.cfg.Degree
replace: |2-
  	return len(o.links) < o.cfg.Degree
scenario: many-circles
set: {kernel: 2}
caught_by: convergence
silent: [policy, compute]
