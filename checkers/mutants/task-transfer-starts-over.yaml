about: A transfer starts from the beginning after a lost link.
file: node/internal/tasks/transfer.go
find: 'func (d *download) rewind() { d.requested = 0 }'
replace: "func (d *download) rewind() {\n\tif d.requested = 0; d.size > chunkSize {\n\t\td.data = nil\n\t}\n}"
scenario: checkers/mutants/scenarios/broken-transfers.yaml
caught_by: compute
property: compute/task-transfer-resumes
silent: [convergence, policy]
