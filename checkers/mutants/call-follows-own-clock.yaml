about: A node with a wrong clock finds that every lease has run out.
file: node/shared_clock.go
find: 'return n.now.Wall + median'
replace: 'return n.now.Wall'
scenario: scenarios/testdata/everyday/call-with-wrong-clock.yaml
seeds: 1
caught_by: assertions
silent: [compute, delivery]
