about: Uses and withdrawals count only once they are on the disk, so applicants who arrive together all get the last use.
file: node/internal/apps/subscription/invitations.go
find: "for _, o := range s.Pending() {"
replace: "for _, o := range s.Pending()[:0] {"
scenario: subscription-day
nodes: 21
caught_by: convergence
property: convergence/invitation-terms
silent: [policy, agreement, delivery, durability]
