about: A view across spaces leaves out all fetched ones but the first.
file: node/internal/api/remoteapi/across.go
find: 'union(h, append(local, fetched...))'
replace: 'union(h, append(local, fetched[:min(1, len(fetched))]...))'
scenario: nothing-new
nodes: 30
caught_by: availability
silent: [policy, convergence]
