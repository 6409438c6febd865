about: The client is never told that no quorum is possible any more.
file: node/compute/requester.go
find: if t.idleTimeouts++; t.idleTimeouts == c.cfg.Tries && t.request != 0 {
replace: if t.idleTimeouts++; t.idleTimeouts > c.cfg.Tries && t.request != 0 {
scenario: few-lenders
caught_by: compute
silent: [policy, durability, convergence]
