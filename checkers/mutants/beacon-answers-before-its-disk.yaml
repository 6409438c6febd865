about: A beacon answers while the last operation is still on its way to the disk.
file: node/replica/beacon.go
find: |-
  k.safe < x.needs ||
replace: |-
  k.safe+1 < x.needs ||
scenario: minority
nodes: 30
caught_by: durability
silent: [policy, convergence, availability]
