about: Any signature will do on the worker's claim in evidence.
file: node/internal/tasks/evidence.go
find: "ts.signed(s, &e.Claim) &&"
replace: "len(e.Claim.Sig) > 0 &&"
scenario: false-evidence
opens_to: false-accuser
caught_by: compute
property: compute/task-no-false-conviction
silent: [policy, convergence, delivery, durability]
