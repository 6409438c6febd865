package runner

import (
	"github.com/lifegraph-os/lgos-sim/node/ingest"
	"github.com/lifegraph-os/lgos-sim/sim/runner/internal/parsers"
	"github.com/lifegraph-os/lgos-sim/sim/runner/internal/sandbox"
)

// fileParsers is shared by all runs of a process. It loads nothing before the first file.
var fileParsers = parsers.New(sandbox.Profile.NewEngine)

// Ingest computes an ingest.Job: it parses a file in the sandbox. It is safe for concurrent use.
func Ingest(file []byte) *ingest.Result { return fileParsers.Parse(file) }
