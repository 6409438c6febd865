about: A feed that follows an element lacks the events from before it was first shown.
file: node/internal/apps/hub/index.go
find: "if slices.Contains(e.path, t.element) {"
replace: "if slices.Contains(e.path[:0], t.element) {"
scenario: hub-day
caught_by: convergence
property: convergence/hub-views
silent: [policy, delivery, durability]
