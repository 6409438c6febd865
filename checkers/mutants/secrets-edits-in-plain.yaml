about: Edits of messages are not sealed.
file: node/encryption.go
find: |-
  n.staysPlain(d.Kind):
replace: |-
  n.staysPlain(d.Kind), d.Kind == op.EditMessage:
scenario: sealed-day
nodes: 30
caught_by: confidentiality
silent: [convergence, policy, delivery]
