about: Anybody may begin a chain in another's name.
file: node/op/decode.go
find: |-
  if o.Seq == 1 && !certs.verify(&o.Header) {
replace: |-
  if o.Seq == 0 && !certs.verify(&o.Header) {
scenario: forgers
nodes: 12
set: {duration: "6s", operations: "20"}
caught_by: policy
silent: [compute]
