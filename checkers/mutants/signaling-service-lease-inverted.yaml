about: A signaling service disconnects the clients that renew their registration, and keeps the silent ones.
file: node/overlay/signaling_service.go
find: |-
  now.Mono-c.lastHeard > lease
replace: |-
  now.Mono-c.lastHeard < lease
scenario: signaling-down
nodes: 60
caught_by: signaling
silent: [policy]
