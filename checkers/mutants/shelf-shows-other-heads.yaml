about: A shelf tells of operations that nobody wrote, so that its quota cannot be judged.
file: node/inspect.go
find: |-
  appendIDs(answer, c.Log.Heads())
replace: |-
  appendIDs(answer, []op.ID{op.ID(c.Log.ID)})
scenario: wide-graph
caught_by: availability
silent: [policy, convergence]
