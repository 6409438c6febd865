about: A node renews its registration so seldom that services forget it, and it does not notice one that has restarted.
file: node/overlay/signaling_client.go
find: |-
  step.TimerID(i), renewInterval)
replace: |-
  step.TimerID(i), 360*renewInterval)
scenario: signaling-down
nodes: 60
caught_by: signaling
silent: [policy]
