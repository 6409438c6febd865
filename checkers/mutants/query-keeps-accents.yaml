about: A query compares words with their accents.
file: node/graph/words.go
find: 'const foldingSchema = 6'
replace: 'const foldingSchema = 7'
scenario: scenarios/testdata/everyday/search-accents.yaml
seeds: 1
caught_by: assertions
silent: [compute, delivery]
