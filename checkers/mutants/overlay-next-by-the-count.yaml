about: A node whose first eight contacts are gone dials four of them again and again, and never those behind them.
file: node/overlay/overlay.go
find: |2-
  			o.next = at + 1 // where only one place is free, another has a turn next time
replace: |2-
  			o.next = i + 1 // where only one place is free, another has a turn next time
scenario: old-invitations
set: {kernel: 2}
caught_by: delivery
silent: [compute]
