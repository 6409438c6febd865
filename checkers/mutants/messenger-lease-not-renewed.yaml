about: A participant drops out of a call after three minutes.
file: node/internal/apps/messenger/presence.go
find: '_ = m.host.AuthorUnasked(id.log, d.Draft)'
replace: '_ = d'
scenario: checkers/mutants/scenarios/long-call.yaml
seeds: 1
caught_by: convergence
property: convergence/call-keeps-participants
silent: [policy, delivery, durability]
