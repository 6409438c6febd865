about: Only team rooms are encrypted, so outsiders read the messages of a private room in their inbox.
file: node/internal/apps/messenger/privacy.go
find: r == nil || r.kind == guild
replace: r == nil || r.kind != team
scenario: checkers/mutants/scenarios/private-room.yaml
seeds: 1
caught_by: confidentiality
property: confidentiality/room-secrets
silent: [policy, agreement, delivery, durability]
