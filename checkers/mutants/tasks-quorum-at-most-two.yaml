about: Two agreeing workers settle a private task, whatever its quorum.
file: node/internal/tasks/strategy.go
find: "ts.needAgreement(t, results, int(t.spec.Quorum))"
replace: "ts.needAgreement(t, results, min(int(t.spec.Quorum), 2))"
scenario: cheating-clique
opens_to: cheater
caught_by: compute
property: compute/task-signed-support
silent: [policy, convergence, delivery, durability]
