about: Each picture of a watched text repeats the edits that the pictures before it showed.
file: node/subscriptions.go
find: |2-
  	return n.subscribe(request, func() (any, bool) {
  		var matched []*journal.Entry
replace: |2-
  	var matched []*journal.Entry
  	return n.subscribe(request, func() (any, bool) {
scenario: late-twins
nodes: 40
caught_by: convergence
silent: [policy, compute, durability]
