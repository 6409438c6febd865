about: Freivalds' test reads the right factor as unsigned, and convicts honest workers.
file: node/internal/tasks/freivalds.go
find: 'sum += int64(int8(element))'
replace: 'sum += int64(element)'
scenario: freivalds
caught_by: compute
property: compute/task-no-false-conviction
silent: [convergence, policy]
