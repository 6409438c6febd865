about: A beacon answers before the last operation is on disk.
file: node/replica/beacon.go
find: |-
  k.persisted < x.needsPersisted ||
replace: |-
  k.persisted+1 < x.needsPersisted ||
scenario: minority
nodes: 30
caught_by: durability
silent: [policy, convergence, availability]
