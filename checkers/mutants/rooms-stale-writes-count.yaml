about: What a removed member writes from a stale tab is shown.
file: node/rights/group_members.go
find: return p.entry != e.entry && !p.group.precedes(p.entry, e)
replace: return p.entry == e.entry && !p.group.precedes(p.entry, e)
scenario: scenarios/testdata/rooms/stale-writes.yaml
seeds: 1
caught_by: policy
silent: [compute, delivery]
