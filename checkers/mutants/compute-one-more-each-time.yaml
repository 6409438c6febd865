about: A requester without a quorum asks one more worker each time instead of twice as many.
file: node/compute/requester.go
find: max(t.workers+1, min(2*t.workers, len(all)))
replace: max(t.workers+1, min(2/t.workers, len(all)))
scenario: second-round
caught_by: compute
silent: [policy, convergence]
