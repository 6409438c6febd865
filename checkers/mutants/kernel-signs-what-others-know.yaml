about: Before it signs, a node asks whether the kind is known to anybody, and not whether its own kernel knows it.
file: node/authoring.go
find: |2-
  	if d.Schema() > n.cfg.Kernel.Schema {
replace: |2-
  	if _, known := op.SchemaOf(d.Kind); !known {
scenario: overreach
nodes: 24
caught_by: convergence
silent: [policy, compute, durability]
