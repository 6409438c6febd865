about: A participant who has crashed stays in the call.
file: node/internal/apps/messenger/presence.go
find: 'return s.Passed(until)'
replace: 'return s.Passed(2 * until)'
scenario: checkers/mutants/scenarios/long-call.yaml
seeds: 1
caught_by: convergence
property: convergence/call-no-ghosts
silent: [policy, delivery, durability]
