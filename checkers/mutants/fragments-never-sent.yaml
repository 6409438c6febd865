about: A long frame is sent as one message on a link of protocol 4 or later.
file: node/overlay/fragmentation.go
find: |-
  && l.Version >= wire.V4
replace: |-
  && l.Version > wire.Newest
scenario: large-frames
caught_by: bounds
property: bounds/message-size
silent: [policy]
