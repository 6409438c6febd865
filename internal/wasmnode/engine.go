package wasmnode

import (
	"context"
	"fmt"
	"runtime"
	"sync"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/experimental"
	"github.com/tetratelabs/wazero/imports/wasi_snapshot_preview1"
)

// MaxMemory limits the linear memory of one node.
const MaxMemory = 1 << 30

const pageBytes = 64 << 10

// module is a build in the form that its runtime executes.
type module struct {
	runtime  wazero.Runtime
	compiled wazero.CompiledModule
}

// loadModule translates a module to machine code or, where wazero has no compiler, prepares it for the interpreter. If the
// cache of machine code is unusable, it does without.
func loadModule(wasm []byte) (*module, error) {
	if folder := cacheFolder("node-code"); folder != "" && (runtime.GOARCH == "amd64" || runtime.GOARCH == "arm64") {
		if cache, err := wazero.NewCompilationCacheWithDir(folder); err == nil {
			trimOnce.Do(func() { trimCache(folder) })
			if m, err := newModule(wazero.NewRuntimeConfig().WithCompilationCache(cache), wasm); err == nil {
				return m, nil
			}
		}
	}
	return newModule(wazero.NewRuntimeConfig(), wasm)
}

var trimOnce sync.Once

func newModule(config wazero.RuntimeConfig, wasm []byte) (_ *module, err error) {
	ctx := context.Background()
	r := wazero.NewRuntimeWithConfig(ctx, config.WithMemoryLimitPages(MaxMemory/pageBytes).WithDebugInfoEnabled(false))
	defer func() {
		if err != nil {
			r.Close(ctx)
		}
	}()
	if _, err := wasi_snapshot_preview1.Instantiate(ctx, r); err != nil {
		return nil, err
	}
	if err := instantiateImports(ctx, r); err != nil {
		return nil, err
	}
	compiled, err := r.CompileModule(experimental.WithCompilationWorkers(ctx, runtime.GOMAXPROCS(0)), wasm)
	if err != nil {
		return nil, fmt.Errorf("it is not a valid WebAssembly module: %w", err)
	}
	for _, name := range exports {
		if compiled.ExportedFunctions()[name] == nil {
			return nil, fmt.Errorf("it is not a node: it does not export %s; make one with lgos-sim compile", name)
		}
	}
	return &module{r, compiled}, nil
}
