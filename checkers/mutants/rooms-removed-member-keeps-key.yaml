about: A removed member of a room is given each new key.
file: node/internal/apps/messenger/privacy.go
find: 'Members: slices.Clone(r.members), Former'
replace: 'Members: slices.Clone(history.Users), Former'
scenario: checkers/mutants/scenarios/private-room.yaml
seeds: 1
caught_by: confidentiality
property: confidentiality/room-keys
silent: [policy, agreement, delivery, durability]
