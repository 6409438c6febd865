about: Tips of an earlier summary stay in the next one of protocol version 1, so that who asks is taken to have what others have.
file: node/wire/v1.go
find: |-
  Chains: h.summary.Chains[:0]}
replace: |-
  Chains: h.summary.Chains}
scenario: all-at-once
nodes: 60
set: {bandwidth: "off"}
caught_by: delivery
silent: [policy]
