about: Chat lists the messages of a deleted room.
file: node/internal/apps/chat/index.go
find: 's.RoomHolding(e); isHeld {'
replace: 's.RoomHolding(e); !isHeld {'
scenario: checkers/mutants/scenarios/deleted-room.yaml
seeds: 1
caught_by: convergence
silent: [policy, delivery]
