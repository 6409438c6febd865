about: A signaling service stores on disk which client replicates which space.
file: node/overlay/signaling_service.go
find: |-
  s.register(c, f)
replace: |-
  s.register(c, f)
  out.Commit(1, false, []step.Record{{Key: "client", Value: in.Bytes}}, nil)
scenario: signaling-down
nodes: 60
caught_by: signaling
silent: [policy]
