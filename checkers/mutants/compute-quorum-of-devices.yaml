about: A quorum counts devices, of which one user has several after losing a disk.
file: node/compute/task.go
find: |-
  if !ok || counted[*t.space.log.Author(e)] {
  			continue
  		}
  		counted[*t.space.log.Author(e)] = true
replace: |-
  if !ok || counted[e.Op.Device] {
  			continue
  		}
  		counted[e.Op.Device] = true
scenario: devices
caught_by: compute
silent: [policy, convergence]
