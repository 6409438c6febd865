about: A deletion of several blocks removes only the first.
file: node/internal/apps/editor/leaf_ops.go
find: "return e.remove(blocks...)"
replace: "return e.remove(blocks[0])"
scenario: scenarios/examples/editor.yaml
caught_by: convergence
property: convergence/editor-requests
silent: [policy]
