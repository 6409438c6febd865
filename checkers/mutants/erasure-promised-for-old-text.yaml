about: A node accepts erase_text for text from before an upgrade, which stays.
file: node/internal/apps/trash/erase.go
find: "remains.hasOwnUnerasableIn(within)"
replace: "remains.hasOwnUnerasableIn(nil)"
scenario: checkers/mutants/scenarios/erasing-old-text.yaml
seeds: 1
caught_by: gone
silent: [policy, delivery]
