about: A linked device gets no key of its user's rooms.
file: node/internal/apps/messenger/privacy.go
find: keys = append(append(keys, user), roster.Devices(user)...)
replace: keys = append(keys, user)
scenario: scenarios/testdata/rooms/linked-device.yaml
seeds: 1
caught_by: confidentiality
property: confidentiality/room-history
silent: [compute, delivery]
