package runner

import "github.com/lifegraph-os/lgos-sim/node/ingest"

// Ingest computes an ingest.Job: it parses a file in the sandbox. It is safe for concurrent use.
func Ingest(file []byte) *ingest.Result { return fileParsers.Parse(file) }
