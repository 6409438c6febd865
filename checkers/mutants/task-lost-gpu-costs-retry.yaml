about: A worker without a working GPU costs a task a retry.
file: node/internal/tasks/declines.go
find: 'costsRetry := reason == declineModel ||'
replace: 'costsRetry := reason == declineModel || reason == declineFailed ||'
scenario: scenarios/testdata/tasks/lost-gpus-cost-no-retry.yaml
caught_by: compute
property: compute/task-justified-failure
silent: [convergence, policy]
