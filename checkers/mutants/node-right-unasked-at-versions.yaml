about: Who edits a named version is not asked for the right that she has now, and her edit is void for all.
file: node/authoring.go
find: if me := n.keys.Identity(); me != (op.Key{}) && !n.may(
replace: if me := n.keys.Identity(); version == nil && me != (op.Key{}) && !n.may(
scenario: demoted
caught_by: policy
silent: [compute, delivery, durability, convergence]
