about: Each column of the board also says whether it has more cards than it shows.
file: node/internal/apps/goals/task_views.go
find: "return kit.Object{\"name\": name, \"count\": len(column), \"cards\": cards}"
replace: "return kit.Object{\"name\": name, \"count\": len(column), \"cards\": cards, \"more\": len(column) > len(cards)}"
scenario: goals-day
caught_by: nothing
