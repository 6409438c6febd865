about: A worker who comes back after a crash runs what he has answered already, and answers it again.
file: node/compute/requester.go
find: if e.Op.Device == c.device {
replace: if e.Op.Device == c.device && t.commitRequest != 0 {
scenario: lenders-leave
nodes: 24
caught_by: compute
silent: [policy, convergence, delivery]
