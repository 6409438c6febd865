about: A channel is public until its private room is on the disk, so a message right behind create_room is not encrypted.
file: node/internal/apps/messenger/privacy.go
find: relatedTo(o, talksIn) == channel
replace: relatedTo(o, inRoom) == channel
scenario: checkers/mutants/scenarios/races-in-rooms.yaml
seeds: 6
caught_by: confidentiality
property: confidentiality/room-writes-encrypted
silent: [policy, delivery, durability]
