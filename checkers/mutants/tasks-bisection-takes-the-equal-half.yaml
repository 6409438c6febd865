about: A bisection descends into the half on which the workers agree, so the referee finds no fault.
file: node/internal/tasks/bisection.go
find: "d.sides[0].nodes[left] == d.sides[1].nodes[left]"
replace: "d.sides[0].nodes[left] != d.sides[1].nodes[left]"
scenario: bisection
caught_by: compute
property: compute/task-correct-result
silent: [policy, convergence, delivery, durability]
