about: Nobody can turn a relation to another end.
file: node/internal/api/graphapi/edits.go
find: |2-
  	if c.Type == "" {
  		return d, errors.New("graph_move
replace: |2-
  	if c.Type != "" {
  		return d, errors.New("graph_move
scenario: clumsy
caught_by: convergence
silent: [policy, compute, delivery, durability]
