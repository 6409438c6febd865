about: An event that a feed selects for two reasons is listed twice.
file: node/internal/apps/hub/index.go
find: "lists[i] = list[:len(list)-1]\n"
replace: "lists[i] = list[:len(list)-1]\nbreak\n"
scenario: hub-day
seeds: 1
caught_by: convergence
property: convergence/hub-events-once
silent: [policy, delivery, durability]
