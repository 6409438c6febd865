about: Any signature will do on the validator's ruling in evidence.
file: node/internal/tasks/evidence.go
find: "&& ts.signed(s, &e.Ruling)"
replace: "&& len(e.Ruling.Sig) > 0"
scenario: false-evidence
opens_to: false-accuser
caught_by: compute
property: compute/task-no-false-conviction
silent: [policy, convergence, delivery, durability]
