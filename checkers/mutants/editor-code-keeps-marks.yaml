about: Text that is marked as code keeps its other marks, which TipTap refuses.
file: node/internal/apps/document/node.go
find: 's.marks = s.marks[i : i+1]'
replace: 's.marks = s.marks[:i+1]'
scenario: checkers/mutants/scenarios/bold-code.yaml
caught_by: convergence
property: convergence/editor-schema
silent: [policy]
