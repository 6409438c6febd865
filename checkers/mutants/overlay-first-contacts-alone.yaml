about: A node whose first contacts are gone keeps dialling them and never tries the later ones, so it stays isolated.
file: node/overlay/overlay.go
find: 'first := o.next'
replace: 'first := 0'
scenario: old-invitations
set: {kernel: 2}
caught_by: delivery
silent: [policy]
seeds: 8
