about: A requester asks every question of a bisection twice.
file: node/internal/tasks/bisection.go
find: "\tif d.node = left; "
replace: "\tif d.rounds%2 == 1 {\n\t\tts.nextRound(a.task)\n\t\treturn\n\t}\n\tif d.node = left; "
scenario: bisection
caught_by: compute
property: compute/task-bisection-rounds
silent: [convergence, policy]
