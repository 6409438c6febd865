about: A user is not told of a task that another has assigned to them.
file: node/internal/apps/hub/index.go
find: "e.underUsers || e.assignsUser"
replace: "e.underUsers"
scenario: scenarios/testdata/coursework/assignee.yaml
seeds: 1
caught_by: convergence
property: convergence/hub-views
silent: [delivery, durability]
