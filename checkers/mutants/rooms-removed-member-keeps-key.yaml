about: A removed member of a room is given each new key.
file: node/internal/apps/messenger/privacy.go
find: a.Former = append(a.Former, c.user)
replace: a.Members = append(a.Members, c.user)
scenario: checkers/mutants/scenarios/private-room.yaml
seeds: 1
caught_by: confidentiality
property: confidentiality/room-keys
silent: [policy, agreement, delivery, durability]
