about: When a connection closes, the receipts owed on the other connections are forgotten.
file: node/replica/replica.go
find: |-
  return d.conn == in.Conn
replace: |-
  return d.conn != in.Conn
scenario: crash-storm
nodes: 40
caught_by: durability
silent: [policy, compute, convergence]
