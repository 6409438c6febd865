about: A worker downloads an input from the beginning when its restarted requester assigns the task again.
file: node/internal/tasks/assignment.go
find: 'a.input.data = bytes.Clone(other.input.data)'
replace: 'a.input.data = bytes.Clone(other.input.data[:0])'
scenario: checkers/mutants/scenarios/broken-transfers.yaml
caught_by: compute
property: compute/task-transfer-resumes
silent: [convergence, policy]
