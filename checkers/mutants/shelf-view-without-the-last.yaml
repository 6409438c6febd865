about: A view across spaces leaves out the last operation of each.
file: node/internal/api/remoteapi/across.go
find: |-
  range c.Log.Entries {
  			out.Cost
replace: |-
  range c.Log.Entries[:c.Log.Count()-1] {
  			out.Cost
scenario: wide-graph
caught_by: availability
silent: [policy, convergence]
