about: A file that its parser refuses becomes an empty document.
file: node/internal/apps/ingestion/ingestion.go
find: "if err == nil && x.result.Refusal != nil {"
replace: "if x.result != nil && x.result.Refusal != nil {\n\t\tx.result.Content = &ingest.Node{Type: document.Doc}\n\t} else if false {"
scenario: ingest-day
nodes: 16
caught_by: convergence
property: convergence/ingest-refusals
silent: [agreement, no-framing, delivery]
