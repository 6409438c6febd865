about: A node with one free slot always dials the same contact, however often it refuses.
file: node/overlay/overlay.go
find: |2-
  			o.next = at + 1 // if only one slot is free, another contact gets it next time
replace: ""
scenario: many-circles
set: {kernel: 2}
caught_by: durability
silent: [policy, compute]
