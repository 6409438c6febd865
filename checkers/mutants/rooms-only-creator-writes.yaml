about: A room has no keys for its added members, whose writes are denied.
file: node/internal/apps/messenger/privacy.go
find: 'Members: slices.Clone(r.members), Former'
replace: 'Members: []op.Key{r.creator}, Former'
scenario: checkers/mutants/scenarios/private-room.yaml
seeds: 1
caught_by: confidentiality
property: confidentiality/room-members-write
silent: [policy, agreement, delivery, durability]
