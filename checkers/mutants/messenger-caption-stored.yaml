about: A node keeps each caption that it sends in its cache on the disk.
file: node/internal/apps/messenger/captions.go
find: 'm.host.Show(request, reply)'
replace: 'm.host.Show(request, reply); m.host.(interface{ Journal() *journal.Journal }).Journal().Cache("caption", []byte(text), m.host.Effects())'
scenario: rough-call
caught_by: convergence
property: convergence/caption-unstored
silent: [policy, agreement, delivery, durability]
