about: Files keep their usual windows during a call, so voice waits behind their chunks.
file: node/internal/flow/budget.go
find: "if !a.budget.hasCall {"
replace: "if a != nil {"
scenario: checkers/mutants/scenarios/upload-in-a-call.yaml
caught_by: assertions
says: audio late
silent: [policy, convergence]
