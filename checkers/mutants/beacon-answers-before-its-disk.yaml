about: A beacon answers while the last operation is still on its way to the disk.
file: node/replica/beacon.go
find: |-
  k.persisted < x.needsPersisted ||
replace: |-
  k.persisted+1 < x.needsPersisted ||
scenario: minority
nodes: 30
caught_by: durability
silent: [policy, convergence, availability]
