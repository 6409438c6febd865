about: Results of revoked or equivocating workers count towards the quorum, so a wrong output can be accepted.
file: node/compute/task.go
find: "&& !void(r)"
replace: "&& !void(t.entry)"
scenario: turncoats
seeds: 6
caught_by: compute
silent: [convergence, policy, delivery, durability]
