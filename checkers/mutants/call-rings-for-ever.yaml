about: A call that nobody joins rings for an hour.
file: node/internal/apps/messenger/ringing.go
find: 'ringTime    = 2 * time.Minute'
replace: 'ringTime    = time.Hour'
scenario: scenarios/testdata/everyday/rings-for-ever.yaml
seeds: 1
caught_by: assertions
silent: [compute, delivery]
