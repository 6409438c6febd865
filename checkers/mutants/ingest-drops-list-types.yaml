about: An imported list counts in digits, although the file has letters.
file: node/internal/apps/ingestion/convert.go
find: 'text("type", a.Type)'
replace: 'text("type", "")'
scenario: ingest-day
nodes: 16
seeds: 1
caught_by: convergence
property: convergence/ingest-whole-document
silent: [agreement, no-framing, delivery]
