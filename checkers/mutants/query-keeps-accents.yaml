about: A query compares words with their accents.
file: node/graph/words.go
find: 'feature.Folding.InSchema(g.schema)'
replace: 'feature.Folding.InSchema(g.schema-1)'
scenario: scenarios/testdata/everyday/search-accents.yaml
seeds: 1
caught_by: assertions
silent: [compute, delivery]
