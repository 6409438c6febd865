about: The redial backoff for a signaling service grows to four times its limit.
file: node/overlay/signaling_client.go
find: |-
  redialMin), redialMax)
replace: |-
  redialMin), 4*redialMax)
scenario: signaling-down
nodes: 60
caught_by: signaling
silent: [policy]
