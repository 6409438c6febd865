about: Users are notified of their own changes.
file: node/internal/apps/hub/feeds.go
find: "onlyOthers: true"
replace: "onlyOthers: false"
scenario: hub-day
caught_by: convergence
property: convergence/hub-notifications
silent: [policy, delivery, durability]
