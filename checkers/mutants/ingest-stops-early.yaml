about: A document that needs several operations is reported as done after the first.
file: node/internal/apps/ingestion/ingestion.go
find: "x.writer.Signed(id); !x.writer.Done() {"
replace: "x.writer.Signed(id); false {"
scenario: ingest-day
nodes: 16
seeds: 1
caught_by: convergence
property: convergence/ingest-whole-document
silent: [agreement, no-framing, delivery]
