about: Admins who cannot reach each other admit more users than an invitation allows.
file: node/internal/apps/subscription/invitation_uses.go
find: "return int64(len(x.users)) >= x.uses(s) || slices.ContainsFunc(x.withdrawals, beatsUse)"
replace: "return slices.ContainsFunc(x.withdrawals, beatsUse)"
scenario: comings-and-goings
caught_by: convergence
silent: [delivery]
