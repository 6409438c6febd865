about: The Hub shows the modules of a deleted course.
file: node/internal/apps/kit/wholes.go
find: 'ContainsFunc(s.WithWholes(e), func'
replace: 'ContainsFunc(s.WithWholes(e)[:1], func'
scenario: scenarios/testdata/trash/moderated-message.yaml
seeds: 1
caught_by: convergence
silent: [policy, delivery]
