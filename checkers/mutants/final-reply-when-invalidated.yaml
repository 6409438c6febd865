about: A write that a checkpoint covers is reported final, even without effect.
file: node/final_replies.go
find: status = step.Invalidated
replace: status = step.Final
scenario: late-removals
nodes: 24
caught_by: finality
property: finality/truthful-reply
silent: [policy, convergence, durability]
