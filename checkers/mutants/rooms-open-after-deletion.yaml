about: The channel of a deleted room is public, though its members still take it for private.
file: node/internal/apps/messenger/privacy.go
find: s.WasA(v.From, roomType) && s.Creator
replace: s.WasA(v.From, callType) && s.Creator
scenario: checkers/mutants/scenarios/private-room.yaml
seeds: 1
caught_by: confidentiality
property: confidentiality/room-writes-encrypted
silent: [policy, agreement, delivery, durability]
