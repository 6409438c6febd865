about: An applicant is admitted before a checkpoint has shown that the use counts.
file: node/internal/apps/subscription/invitation_uses.go
find: "case s.HasCheckpoints() && !isFinal(u.op):"
replace: "case s.HasCheckpoints() && !isFinal(u.op) && x.withdrawn:"
scenario: comings-and-goings
caught_by: convergence
silent: [delivery]
