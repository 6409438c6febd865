about: A node looks for the signature of a session description that is too short to have one.
file: node/overlay/signed_sdp.go
find: |-
  if end < headerBytes {
replace: |-
  if len(b) == 0 {
scenario: malformed-frames
nodes: 20
caught_by: panic
silent: [policy]
