about: A signaling service never shortens its list of replicas, so it introduces clients that have disconnected.
file: node/overlay/signaling_service.go
find: |-
  s.holders[space] = all[:last]; last == 0
replace: |-
  s.holders[space] = all[:last+1]; last == 0
scenario: nat-hell
nodes: 60
caught_by: signaling
silent: [policy]
