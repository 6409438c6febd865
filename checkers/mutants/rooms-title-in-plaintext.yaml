about: A private room's title is written for the whole space.
file: node/internal/apps/messenger/privacy.go
find: return r != nil && r.kind == private
replace: return r != nil && r.kind == ""
scenario: scenarios/testdata/rooms/room-title.yaml
seeds: 1
caught_by: convergence
silent: [compute, delivery]
