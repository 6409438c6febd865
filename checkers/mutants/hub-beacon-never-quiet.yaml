about: A beacon signs a digest although another covers all activity.
file: node/internal/apps/hub/aggregation.go
find: " && !x.covered(s, r.operations) {"
replace: " {"
scenario: hub-day
caught_by: convergence
property: convergence/hub-digest-needed
silent: [policy, delivery, durability]
