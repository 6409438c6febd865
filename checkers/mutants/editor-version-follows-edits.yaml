about: A version also shows what was written after it.
file: node/internal/apps/document/history.go
find: "return !h.counts(id) || h.IsUndone(id)"
replace: "return h.hidden[id] || h.IsUndone(id)"
scenario: editor-day
caught_by: convergence
property: convergence/editor-views
silent: [policy]
