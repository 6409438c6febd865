about: A use counts although a withdrawal was final before it.
file: node/internal/apps/subscription/invitation_uses.go
find: "return s.Height(withdrawal) <= s.Height(u.op) && !s.InPastOf(u.op, withdrawal)"
replace: "return s.InPastOf(withdrawal, u.op)"
scenario: comings-and-goings
caught_by: convergence
silent: [delivery]
