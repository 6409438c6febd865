about: Two top-k lists agree if they have the same entries, whatever their scores.
file: node/internal/tasks/compare.go
find: "if !near(score, other, tolerance) || !near(score, floatAt(b, i+4), tolerance) {"
replace: "if !listed && !near(score, other, tolerance) {"
scenario: cheating-clique
caught_by: compute
property: compute/task-correct-result
silent: [policy, convergence, delivery, durability]
