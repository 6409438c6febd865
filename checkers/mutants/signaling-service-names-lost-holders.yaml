about: The list of holders at a signaling service never gets shorter, so that it names clients which it has lost.
file: node/overlay/signaling_service.go
find: |-
  s.holders[space] = all[:last]; last == 0
replace: |-
  s.holders[space] = all[:last+1]; last == 0
scenario: nat-hell
nodes: 60
caught_by: signaling
silent: [policy]
