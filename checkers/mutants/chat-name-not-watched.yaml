about: Who watches a channel is not shown that the channel itself changed.
file: node/app/chat/view.go
find: |-
  dirty = cv.refresh(e) || e == cv.channel || dirty
replace: |-
  dirty = cv.refresh(e) || dirty
scenario: households
nodes: 60
caught_by: convergence
silent: [policy, compute, delivery, durability]
