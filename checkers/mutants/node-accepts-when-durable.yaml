about: A person hears of a request only once other hosts have it.
file: node/authoring.go
find: |-
  if !compute.Mine(s.Request) {
  			n.reply(s.Request, step.Accepted
replace: |-
  if compute.Mine(s.Request) {
  			n.reply(s.Request, step.Accepted
scenario: partition-heal
nodes: 20
caught_by: delivery
silent: [policy, compute, convergence]
