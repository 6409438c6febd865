about: Each picture of a watched text repeats the edits that the pictures before it showed.
file: node/views.go
find: |-
  err = n.subscribe(in.ID, func() (any, bool) {
  		ops := []map[string]any{}
replace: |-
  ops := []map[string]any{}
  	err = n.subscribe(in.ID, func() (any, bool) {
scenario: late-twins
nodes: 40
caught_by: convergence
silent: [policy, compute, durability]
