about: Timers for times of the wall clock ignore a sleep, so a user who wakes up in a call is not listed, and sees those who are gone.
file: node/module_timers.go
find: "if t.wall != 0 && due < t.at-wallTolerance {"
replace: "if t.wall < 0 && due < t.at-wallTolerance {"
scenario: checkers/mutants/scenarios/sleep-in-call.yaml
caught_by: assertions
silent: [policy, delivery, durability]
