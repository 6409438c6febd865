about: Content is stored and sent unencrypted, so the outsiders that keep a file of a private room can read it.
file: node/internal/content/ref.go
find: "\tstream.XORKeyStream(out, in)\n"
replace: "\tcopy(out, in)\n"
scenario: checkers/mutants/scenarios/private-file.yaml
seeds: 1
caught_by: confidentiality
property: confidentiality/room-secrets
silent: [policy, agreement, delivery, durability]
