about: A requester gives out a task whose input no device can compute.
file: node/internal/tasks/task.go
find: 'if err := checkInput(info, &spec); err != nil {'
replace: 'if err := checkInput(info, &spec); err != nil && len(spec.Input) == 0 {'
scenario: scenarios/testdata/tasks/invalid-input.yaml
caught_by: convergence
property: convergence/invalid-requests-denied
silent: [policy]
