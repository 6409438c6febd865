about: A worker without capacity forgets all its assigned tasks but the first.
file: node/compute/worker.go
find: |-
  keep = append(keep, t)
  			continue
replace: |-
  keep = append(keep, t)
  			break
scenario: slow-lenders
caught_by: compute
silent: [policy]
