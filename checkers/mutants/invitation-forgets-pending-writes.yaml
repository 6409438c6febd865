about: Uses and withdrawals count only once they are on the disk, so applicants who arrive together all get the last use.
file: node/internal/module/dependence.go
find: "origin.Module.application() == m.application() {"
replace: "origin.Module.application() == m.application() && false {"
scenario: subscription-day
caught_by: convergence
property: convergence/invitation-terms
silent: [policy, agreement, delivery, durability]
