about: After a failed dial, a node offers that peer only the older protocols.
file: node/overlay/overlay.go
find: |-
  o.sendBytes(l, step.Reliable, wire.Append(out.Scratch[:0], 0, o.cfg.Versions.Hello(o.cfg.Spaces)), out)
replace: |-
  hello := o.cfg.Versions.Hello(o.cfg.Spaces)
  if slices.ContainsFunc(o.views, func(v *view) bool { return slices.Contains(v.lost, l.Peer) }) {
  	hello.Max = min(hello.Max, wire.V3)
  }
  o.sendBytes(l, step.Reliable, wire.Append(out.Scratch[:0], 0, hello), out)
scenario: downgraders
opens_to: downgrader
caught_by: bounds
property: bounds/highest-protocol
silent: [policy]
