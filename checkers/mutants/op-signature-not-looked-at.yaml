about: Any 64 bytes are a signature.
file: node/op/decode.go
find: |-
  if !justSigned && !certs.ed25519.Verify(o.Device[:], append([]byte(signPrefix), header...), sig) {
replace: |-
  if !justSigned && len(sig) != ed25519.SignatureSize && len(signPrefix) > 0 {
scenario: forgers
nodes: 12
set: {duration: "6s", operations: "20"}
opens_to: forger
caught_by: policy
silent: [compute]
