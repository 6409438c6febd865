# CONDITIONALS_NEGATION, drawn by chance: see auto/drawn.yaml.
file: gpu/device/cpu_classify.go
find: |-
  if err != nil {
  		return nil, err
  	}
  	weights, bias := weightsByClass()
replace: |-
  if err == nil {
  		return nil, err
  	}
  	weights, bias := weightsByClass()
about: "Messages that can be read are given no label."
scenario: lying-workers
nodes: 30
caught_by: compute
silent: [convergence, policy]
