about: Edits of messages are not sealed.
file: node/encryption.go
find: |-
  d.Kind == op.Place:
replace: |-
  d.Kind == op.Place, d.Kind == op.EditMessage:
scenario: sealed-day
nodes: 30
caught_by: confidentiality
silent: [convergence, policy, delivery]
