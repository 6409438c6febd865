about: A link shows its target in another space to a user who has been removed from that space.
file: node/internal/apps/kit/other_spaces.go
find: if log == nil || h.Role(log) == op.None {
replace: if log == nil {
scenario: linked-spaces
caught_by: convergence
property: convergence/links-between-spaces
silent: [policy, delivery, durability]
