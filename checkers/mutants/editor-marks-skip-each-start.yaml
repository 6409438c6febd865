about: A mark over several blocks begins in each at the position that was meant for the first.
file: node/internal/apps/editor/text_ops.go
find: "\t\tat = 0\n"
replace: ""
scenario: scenarios/examples/editor.yaml
caught_by: convergence
property: convergence/editor-requests
silent: [policy]
