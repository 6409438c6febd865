about: The wait before a signaling service is dialled again grows to four times its bound.
file: node/overlay/signaling_client.go
find: |-
  redialMin), redialMax)
replace: |-
  redialMin), 4*redialMax)
scenario: signaling-down
nodes: 60
caught_by: signaling
silent: [policy]
