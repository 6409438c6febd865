about: Of what changed within one frame of a watched channel, only the first is drawn again (NODE-3).
file: node/app/chat/view.go
find: |-
  dirty = cv.refresh(e) || e == cv.channel || dirty
replace: |-
  dirty = dirty || e == cv.channel || cv.refresh(e)
scenario: chat-day
nodes: 30
caught_by: convergence
silent: [policy, compute, durability]
