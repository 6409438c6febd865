about: Two top-k lists agree whatever index has the last place, if its score is right.
file: node/internal/tasks/strategy.go
find: "if t.spec.Compare != step.CompareTopK || bytes.Equal(a, b) {"
replace: "if t.spec.Compare != step.CompareTopK || !bytes.Equal(a, b) {"
scenario: scenarios/testdata/stories/worker-alters-an-index.yaml
caught_by: compute
property: compute/task-correct-result
says: wrong index
silent: [policy, convergence, delivery, durability]
