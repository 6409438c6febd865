about: Of two groups with the same sum, the Hub lists the one with the older events first.
file: node/internal/apps/hub/groups.go
find: "rest[i].sum > rest[at].sum"
replace: "rest[i].sum >= rest[at].sum"
scenario: hub-day
caught_by: nothing
