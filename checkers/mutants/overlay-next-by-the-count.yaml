about: A node whose first eight contacts are gone keeps dialling four of them and never tries the later ones.
file: node/overlay/overlay.go
find: |2-
  			o.next = at + 1 // if only one slot is free, another contact gets it next time
replace: |2-
  			o.next = i + 1 // if only one slot is free, another contact gets it next time
scenario: old-invitations
set: {kernel: 2}
caught_by: delivery
silent: [compute]
