about: A version also shows what was written after it.
file: node/internal/apps/editor/lines.go
find: 'return hidden[id] || !counts(id)'
replace: 'return hidden[id]'
scenario: editor-day
caught_by: convergence
property: convergence/editor-views
silent: [policy]
