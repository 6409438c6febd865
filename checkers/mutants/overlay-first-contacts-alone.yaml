about: A node whose first contacts are gone dials them again and again, and never those behind them in the invitation, so that it stays alone.
file: node/overlay/overlay.go
find: 'first := o.next'
replace: 'first := 0'
scenario: old-invitations
set: {kernel: 2}
caught_by: delivery
silent: [policy]
seeds: 8
