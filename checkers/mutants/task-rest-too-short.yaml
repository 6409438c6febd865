about: A worker rests for the unshared percentage of a job, not in the ratio of unshared to shared time.
file: node/internal/tasks/terms.go
find: '/time.Duration(t.Share)'
replace: '/100'
scenario: worker-limits
caught_by: compute
property: compute/task-time-share
silent: [convergence, policy]
