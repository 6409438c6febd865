about: Each member is shown with the viewer's own profile.
file: node/internal/apps/subscription/members.go
find: "profiles(s)[m.Identity]"
replace: "profiles(s)[s.Me]"
scenario: subscription-day
caught_by: convergence
property: convergence/access-profiles
silent: [policy, agreement, delivery, durability]
