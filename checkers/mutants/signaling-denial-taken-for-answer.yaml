about: A service's report that it does not know a peer is passed to the browser as that peer's answer.
file: node/overlay/signaling_client.go
find: |-
  describe(f.Type,
replace: |-
  describe(min(f.Type, step.Answer),
scenario: signaling-down
nodes: 60
caught_by: signaling
silent: [policy]
