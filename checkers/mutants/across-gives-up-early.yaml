about: A view across spaces is shown as stale after a hundredth of a round.
file: node/replica/remote_cache.go
find: "now >= x.since+roundTimeout;"
replace: "now >= x.since+roundTimeout/100;"
scenario: wide-graph
nodes: 60
caught_by: availability
property: availability/remote-fetch
silent: [policy, agreement, durability]
