about: A worker does not notice that a task has an accepted result, and runs it anyway.
file: node/compute/requester.go
find: |2-
  	if t.closed {
  		return
  	}
  	t.closed = true
  	if !t.mine {
  		return
  	}
replace: |2-
  	if t.closed || !t.mine {
  		return
  	}
  	t.closed = true
scenario: slow-lenders
nodes: 24
caught_by: compute
silent: [convergence, policy, durability]
