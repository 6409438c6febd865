about: A revocation does not name its user's linked devices, so the next grant lets a stolen one back in.
file: node/internal/api/rightsapi/rightsapi.go
find: DevicesOfAny(who)
replace: DevicesOfAny(nil)
scenario: checkers/mutants/scenarios/stale-departures.yaml
seeds: 1
caught_by: policy
property: policy/devices-revoked
silent: [convergence, delivery]
