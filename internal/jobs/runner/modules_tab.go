//go:build tab

package runner

import (
	"encoding/hex"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/sandbox"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/worker"
)

// A build for a tab embeds no module: it downloads each when a job first needs it, and runs it on the browser's engine.

var fileParsers = parsers.NewWith(func(profile sandbox.Profile) (*sandbox.Program, error) {
	name := "markup"
	if profile.Library {
		name = "pdfium"
	}
	return profile.CompileInBrowser(worker.Bytes(worker.MustAwait("module", name)), true)
})

// hostedModule returns the function that loads an agent of the tab's server, or nil if none has the hash.
func hostedModule(hash [32]byte) func() []byte {
	if _, compiled := programs.Load(hash); compiled {
		return func() []byte { return nil } // compile does not call it
	}
	module := worker.MustAwait("agent", hex.EncodeToString(hash[:]))
	if module.IsNull() {
		return nil
	}
	return func() []byte { return worker.Bytes(module) }
}

func compileAgent(hash [32]byte, module []byte) (*sandbox.Program, error) {
	return sandbox.CompileAgentInBrowser(module, worker.Call("isBuiltIn", hex.EncodeToString(hash[:])).Bool())
}
