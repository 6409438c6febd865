about: The schedule gives a task that is nearly done its whole estimate.
file: node/internal/apps/goals/plan.go
find: "return t.days() - t.progress }"
replace: "return t.days() }"
scenario: scenarios/testdata/coursework/nearly-done-is-late.yaml
seeds: 1
caught_by: assertions
silent: [delivery, durability]
