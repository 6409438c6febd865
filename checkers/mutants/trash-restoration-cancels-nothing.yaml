about: A restoration is accepted, and leaves its element deleted.
file: node/graph/deletions.go
find: 'dots[:min(len(dots), maxObserved)]'
replace: 'dots[:0]'
scenario: scenarios/examples/trash.yaml
seeds: 1
caught_by: convergence
property: convergence/trash-requests
silent: [delivery, durability]
