about: A result is accepted with one vote less than the quorum.
file: node/compute/task.go
find: |-
  if len(best.ids) < t.quorum {
  		return nil, nil
  	}
  	ids = best.ids[:t.quorum]
replace: |-
  if len(best.ids) < t.quorum-1 {
  		return nil, nil
  	}
  	ids = best.ids[:t.quorum-1]
scenario: lying-workers
nodes: 30
opens_to: lying-worker
caught_by: compute
silent: [policy, convergence, delivery, durability]
