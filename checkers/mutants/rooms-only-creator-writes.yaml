about: A room has no keys for its added members, whose writes are denied.
file: node/internal/apps/messenger/privacy.go
find: a.Members = slices.DeleteFunc(r.members, func(user op.Key) bool { return !r.has(user) })
replace: a.Members = []op.Key{r.creator}
scenario: messenger-day
seeds: 1
caught_by: confidentiality
property: confidentiality/room-members-write
silent: [policy, agreement, delivery, durability]
