about: A peer that connects and never sends Hello keeps its slot forever.
file: node/overlay/overlay.go
find: 'now >= l.since+helloTimeout'
replace: 'now >= l.since+100*helloTimeout'
scenario: squatters
set: {kernel: 2}
caught_by: delivery
silent: [policy, compute]
