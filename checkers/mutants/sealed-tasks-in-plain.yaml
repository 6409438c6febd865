about: A compute task in a sealed space is signed unencrypted.
file: node/encryption.go
find: |-
  n.staysPlain(d.Kind):
replace: |-
  n.staysPlain(d.Kind), d.Kind == op.ComputeTask:
scenario: late-sign-in
nodes: 30
caught_by: confidentiality
property: confidentiality/sealed-writes
silent: [policy, delivery, durability]
