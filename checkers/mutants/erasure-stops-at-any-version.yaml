about: A document that has a saved version keeps all its deleted text, also what no version shows.
file: node/internal/apps/editor/deleted_text.go
find: 'return !slices.ContainsFunc(x.saved, func(t shownText) bool { return t.hasAny(id, p) })'
replace: 'return len(x.saved) == 0'
scenario: checkers/mutants/scenarios/barely-erasable.yaml
seeds: 1
caught_by: gone
silent: [policy, no-framing]
property: gone/not-stored
says: taken less
