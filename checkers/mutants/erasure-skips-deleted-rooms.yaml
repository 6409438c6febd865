about: The messages of a deleted room are never erased.
file: node/internal/apps/trash/parts.go
find: 'found && holder == room'
replace: 'found && holder != room'
scenario: checkers/mutants/scenarios/deleted-room.yaml
seeds: 1
caught_by: gone
silent: [policy, delivery]
