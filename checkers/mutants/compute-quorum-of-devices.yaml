about: A quorum counts devices, of which one person has several after losing a disk.
file: node/compute/task.go
find: |-
  if !ok || heard[*t.in.log.Author(e)] {
  			continue
  		}
  		heard[*t.in.log.Author(e)] = true
replace: |-
  if !ok || heard[e.Op.Device] {
  			continue
  		}
  		heard[e.Op.Device] = true
scenario: devices
caught_by: compute
silent: [policy, convergence]
