about: An invitation admits whoever knows its public key.
file: node/internal/apps/subscription/invitations.go
find: "case !signed:"
replace: "case !signed && len(x.users) > maxUses:"
scenario: subscription-day
caught_by: convergence
property: convergence/invitation-terms
says: has not signed
silent: [policy, agreement, delivery, durability]
