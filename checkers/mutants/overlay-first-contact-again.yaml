about: Where a node has one place left, it dials the same contact each time, however often that one refuses.
file: node/overlay/overlay.go
find: |2-
  			o.next = at + 1 // if only one slot is free, another contact gets it next time
replace: ""
scenario: many-circles
set: {kernel: 2}
caught_by: durability
silent: [policy, compute]
