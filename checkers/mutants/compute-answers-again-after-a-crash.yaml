about: After a crash, a worker reruns a task that it has already answered, and answers it again.
file: node/compute/requester.go
find: if e.Op.Device == c.device {
replace: if e.Op.Device == c.device && t.commitRequest != 0 {
scenario: lenders-leave
nodes: 24
caught_by: compute
silent: [policy, convergence, delivery]
