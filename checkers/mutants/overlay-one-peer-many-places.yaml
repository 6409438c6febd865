about: One peer can take all of a host's inbound slots.
file: node/overlay/overlay.go
find: 'return same < maxConnsPerPeer && inbound'
replace: 'return same <= maxConnsPerPeer+4 && inbound'
scenario: squatters
set: {kernel: 2}
caught_by: delivery
silent: [policy, compute]
