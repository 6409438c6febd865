about: The expiry of an invitation is compared with the clock in seconds.
file: node/internal/apps/subscription/invitations.go
find: "host.Wall().Milliseconds() >= x.expires(s)"
replace: "host.Wall().Milliseconds()/1000 >= x.expires(s)"
scenario: subscription-day
caught_by: convergence
property: convergence/invitation-terms
says: had expired
silent: [policy, agreement, delivery, durability]
