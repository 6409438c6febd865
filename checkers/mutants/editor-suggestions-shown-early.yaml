about: The edits of a suggestion are shown before anybody accepts it.
file: node/internal/apps/editor/lines.go
find: "c.proposal != l.id && "
replace: "c.proposal != l.id && s.TypeOf(c.proposal) != suggestionType && "
scenario: editor-day
seeds: 1
caught_by: convergence
property: convergence/editor-proposals
silent: [policy]
