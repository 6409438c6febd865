about: Two spellings of an emoji are two reactions.
file: node/app/chat/reactions.go
find: 'return a == b || g.Folds() &&'
replace: 'return a == b || !g.Folds() &&'
scenario: scenarios/testdata/everyday/same-emoji-twice.yaml
seeds: 1
caught_by: convergence
silent: [compute, delivery]
