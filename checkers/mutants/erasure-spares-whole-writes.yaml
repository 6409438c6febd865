about: A deleted paragraph counts as partly deleted while another paragraph of its write is shown.
file: node/internal/apps/editor/deleted_text.go
find: 'if x.proposed[id] || x.shown.hasAny(id, p) {'
replace: 'if x.proposed[id] || len(x.shown[id]) > 0 {'
scenario: checkers/mutants/scenarios/barely-erasable.yaml
seeds: 1
caught_by: gone
silent: [policy, no-framing]
property: gone/not-stored
says: taken less
