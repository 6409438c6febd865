about: After a forced checkpoint, writes still wait for the servers that are lost.
file: node/replica/forced_placement.go
find: "point.Term != 0 &&"
replace: "false &&"
scenario: scenarios/testdata/recovery/dead-server-cannot-be-replaced.yaml
caught_by: availability
property: availability/quorum-serves
silent: [no-framing, overlay]
