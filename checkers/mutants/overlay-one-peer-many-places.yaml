about: One peer can take all places that a host has for strangers.
file: node/overlay/overlay.go
find: 'return same < maxConnsPerPeer && inbound'
replace: 'return same <= maxConnsPerPeer+4 && inbound'
scenario: squatters
set: {kernel: 2}
caught_by: delivery
silent: [policy, compute]
