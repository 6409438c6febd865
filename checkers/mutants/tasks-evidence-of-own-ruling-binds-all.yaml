about: Evidence whose author was its own referee binds everybody.
file: node/internal/tasks/evidence.go
find: "o.Device == ts.device() ||"
replace: "o.Device == e.Ruling.Device ||"
scenario: false-evidence
opens_to: false-accuser
caught_by: compute
property: compute/task-no-false-conviction
silent: [policy, convergence, delivery, durability]
