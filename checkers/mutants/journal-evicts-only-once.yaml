about: A write is denied after one eviction, although the quota fell again and more copies could be evicted.
file: node/journal/eviction.go
find: d.evictions >= maxEvictions
replace: d.evictions >= 1
scenario: checkers/mutants/scenarios/falling-quota-with-beacons.yaml
caught_by: durability
property: durability/room-for-own-writes
silent: [policy, convergence]
