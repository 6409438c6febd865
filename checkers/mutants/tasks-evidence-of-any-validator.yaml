about: A member who calls itself a validator can convict a worker for everybody.
file: node/internal/tasks/evidence.go
find: "ts.cfg.Host.RoleOf(s.log, identity) >= op.Admin"
replace: "ts.cfg.Host.RoleOf(s.log, identity) >= op.Member"
scenario: false-evidence
opens_to: false-accuser
caught_by: compute
property: compute/task-no-false-conviction
silent: [policy, convergence, delivery, durability]
