package scenarios

import (
	"github.com/lifegraph-os/lgos-sim/internal/jobs/runner"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

// Ingested is a parsed file, or the reason why it is refused.
type Ingested = ingest.Result

// IngestedNode is a block or a text of a parsed file.
type IngestedNode = ingest.Node

// MaxIngestedFile is the size in bytes above which Ingest refuses a file.
const MaxIngestedFile = ingest.MaxFile

// Ingest parses an HTML, DOCX or PDF file in the sandbox, as a node's device does for ingest_file.
func Ingest(file []byte) *Ingested { return runner.Ingest(file) }
