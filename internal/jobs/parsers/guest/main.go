//go:build wasip1

// Guest is the module that parses HTML and DOCX. It has the format of an agent, but makes no host calls. Its argument is
// file, and its output a string of bytes that holds an ingest.Result as CBOR.
package main

import (
	"runtime/debug"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/markup"
	"github.com/lifegraph-os/lgos-sim/node/agent/guest"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

func main() {}

//go:wasmexport lgos_agent_1
func run() { guest.Run(parse) }

func parse(args guest.Map) (any, error) {
	debug.SetMemoryLimit(ingest.MaxMemory * 3 / 4) // otherwise the heap grows to twice what is in use
	var e encoder
	e.result(markup.Parse(args.Bytes("file")))
	return e.out, nil
}
