about: Any Merkle proof of the right length is believed.
file: node/internal/tasks/merkle.go
find: "return state == c.Root"
replace: "return state != hash{}"
scenario: false-evidence
opens_to: false-accuser
caught_by: compute
property: compute/task-no-false-conviction
silent: [policy, convergence, delivery, durability]
