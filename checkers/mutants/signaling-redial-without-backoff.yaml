about: The redial backoff for a signaling service does not grow.
file: node/overlay/signaling_client.go
find: |-
  max(2*l.wait, redialMin)
replace: |-
  max(l.wait, redialMin)
scenario: signaling-down
nodes: 60
caught_by: signaling
silent: [policy]
