//go:build !tab

package runner

import (
	"sync"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/agents"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/sandbox"
)

// All runs of a process share these. They load nothing before the first job.
var (
	engine      = sync.OnceValue(sandbox.NewEngine)
	fileParsers = parsers.New(sandbox.Profile.NewEngine)
)

// hostedModule returns the function that loads a built-in agent, or nil if none has the hash.
func hostedModule(hash [32]byte) func() []byte { return builtInModules()[hash] }

var builtInModules = sync.OnceValue(func() map[[32]byte]func() []byte {
	loaders := map[[32]byte]func() []byte{}
	for _, name := range agents.Names() {
		loaders[agents.Hash(name)] = func() []byte { return agents.Module(name) }
	}
	return loaders
})

func compileAgent(_ [32]byte, module []byte) (*sandbox.Program, error) {
	return engine().Compile(module)
}
