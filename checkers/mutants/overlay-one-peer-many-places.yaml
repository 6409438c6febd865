about: One peer can take all places that a host has for strangers.
file: node/overlay/overlay.go
find: 'return same < perPeer && strangers'
replace: 'return same <= perPeer+4 && strangers'
scenario: squatters
set: {kernel: 2}
caught_by: delivery
silent: [policy, compute]
