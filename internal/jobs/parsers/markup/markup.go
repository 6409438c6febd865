// Package markup parses HTML and DOCX. It runs in the sandbox, as the module that package guest builds; only tests call it
// directly.
//
// Both parsers join text across an element only if they know that element. Any other is kept apart from its neighbours or
// left out, and a note names it.
package markup

import (
	"bytes"
	"strconv"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

// Parse parses a ZIP archive as DOCX, and anything else as HTML.
func Parse(file []byte) *ingest.Result {
	if bytes.HasPrefix(file, []byte(ingest.ZipMagic)) {
		return flow.Build(ingest.DOCX, func(d *flow.Document, body *flow.Flow) { parseDOCX(d, body, file) })
	}
	return flow.Build(ingest.HTML, func(d *flow.Document, body *flow.Flow) { parseHTML(d, body, file) })
}

const (
	noteLostImage = "images whose data is missing or damaged were left out"
	noteDigits    = "lists that count in words or in other scripts were numbered with digits"
)

func refuseNesting() {
	flow.Refuse(ingest.TooDeep, "its elements are nested over "+strconv.Itoa(ingest.MaxNesting)+" deep")
}

// number parses a count, or returns 0. The size is fixed, because an int has 32 bits on some machines.
func number(text string) int {
	if text == "" { // the commonest case, for which an error is costly
		return 0
	}
	n, _ := strconv.ParseInt(text, 10, 32)
	return int(n)
}
