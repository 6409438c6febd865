about: Two users who call each other at once sit in two calls.
file: node/internal/apps/messenger/ringing.go
find: 'mergeWindow = 30 * time.Second'
replace: 'mergeWindow = -time.Second'
scenario: scenarios/testdata/everyday/both-call-at-once.yaml
seeds: 1
caught_by: assertions
silent: [compute, delivery]
