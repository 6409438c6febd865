about: A signaling service shuts out the clients that renew their registration, and keeps the silent ones.
file: node/overlay/service.go
find: |-
  now.Mono-c.heard > lease
replace: |-
  now.Mono-c.heard < lease
scenario: signaling-down
nodes: 60
caught_by: signaling
silent: [policy]
