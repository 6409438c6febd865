about: A tab that is over its budget does not keep what its user's writes refer to, so it cannot show them after an offline reload.
file: node/budget.go
find: 'return (&op.Draft{Mutations: o.Mutations}).Named()'
replace: 'return nil'
scenario: offline-reload
caught_by: kept
silent: [policy, no-framing]
property: kept/own-text-shown
