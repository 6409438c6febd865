about: A worker that an extension selects ignores the acceptance that it applied before.
file: node/compute/worker.go
find: "if decides(e.Op, t.id) {"
replace: "if decides(e.Op, op.ID{}) {"
scenario: checkers/mutants/scenarios/extension-after-acceptance.yaml
caught_by: compute
property: compute/no-work-after-acceptance
silent: [policy, convergence, delivery, durability]
