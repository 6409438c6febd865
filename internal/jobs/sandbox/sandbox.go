// Package sandbox computes the steps of agents, and runs the parsers of files, in wazero or in a browser's own engine.
//
// A step's outcome, its fuel included, depends only on the module and the step: not on the machine, and not on the engine.
//
// An instruction costs one unit of fuel, a function call one more per local variable, and a host call 200. Allocating,
// filling, copying or passing 8 bytes costs one. Compiling is unmetered, but bounded by module.go, and cached in
// lgos-sim/agents in the user's cache folder.
package sandbox

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"
	"github.com/tetratelabs/wazero/experimental"

	"github.com/lifegraph-os/lgos-sim/node/agent"
)

// Profile holds what differs between the kinds of modules.
type Profile struct {
	Memory, Output uint32 // limits, in bytes
	// Trusted is set for a module that the project has chosen. It may link the imports that agents do not get, which all
	// fail. An engine takes only one such module.
	Trusted bool
	// Library is set for a trusted C library. It has no entry, but is driven through Program.Drive. It may use SIMD, and
	// exceptions, which is how setjmp is compiled.
	Library bool
}

func agentProfile() Profile { return Profile{Memory: agent.MaxMemory, Output: agent.MaxOutput} }

func (p Profile) pages() uint32 { return p.Memory / pageSize }

// Engine compiles modules. It is safe for concurrent use.
type Engine struct {
	profile  Profile
	runtime  wazero.Runtime
	uncached func() *Engine // for when the cache on disk fails; nil if the engine has none
}

// cachedSize is the size from which a module is worth caching on disk.
const cachedSize = 64 << 10

// NewEngine returns an engine for agents.
func NewEngine() *Engine { return agentProfile().NewEngine() }

// NewInterpreter returns an engine for agents that always interprets.
func NewInterpreter() *Engine { return agentProfile().NewInterpreter() }

// NewEngine returns an engine that compiles to machine code where wazero can, and otherwise interprets. It keeps the
// machine code of large modules in the user's cache folder if it can, because a Go program takes seconds to compile.
func (p Profile) NewEngine() *Engine {
	uncached := sync.OnceValue(func() *Engine { return p.newEngine(wazero.NewRuntimeConfig()) })
	folder, err := os.UserCacheDir()
	if err != nil || runtime.GOARCH != "amd64" && runtime.GOARCH != "arm64" {
		return uncached()
	}
	cache, err := wazero.NewCompilationCacheWithDir(filepath.Join(folder, "lgos-sim", "agents"))
	if err != nil {
		return uncached()
	}
	e := p.newEngine(wazero.NewRuntimeConfig().WithCompilationCache(cache))
	e.uncached = uncached
	return e
}

// NewInterpreter returns an engine that always interprets, as NewEngine does in 32-bit and WebAssembly builds.
func (p Profile) NewInterpreter() *Engine { return p.newEngine(wazero.NewRuntimeConfigInterpreter()) }

// executionKey is the context key of the current execution.
type executionKey struct{}

func (p Profile) newEngine(config wazero.RuntimeConfig) *Engine {
	features := api.CoreFeaturesV2 &^ api.CoreFeatureSIMD
	if p.Library {
		features |= api.CoreFeatureSIMD | experimental.CoreFeaturesExceptionHandling
	}
	config = config.WithCoreFeatures(features).WithMemoryLimitPages(p.pages()).WithDebugInfoEnabled(false)
	e := &Engine{profile: p, runtime: wazero.NewRuntimeWithConfig(context.Background(), config)}
	if !p.Trusted {
		e.provide(hostFunctions())
	}
	return e
}

// provide lets modules import some functions.
func (e *Engine) provide(functions []hostFunction) {
	ctx, r := context.Background(), e.runtime
	builders := map[string]wazero.HostModuleBuilder{}
	for _, f := range functions {
		if builders[f.module] == nil {
			builders[f.module] = r.NewHostModuleBuilder(f.module)
		}
		params, results, _ := strings.Cut(f.signature, ":")
		call := func(ctx context.Context, stack []uint64) {
			if result := f.call(ctx.Value(executionKey{}).(*execution), stack); results != "" {
				stack[0] = result
			}
		}
		builders[f.module].NewFunctionBuilder().
			WithGoFunction(api.GoFunc(call), valueTypes(params), valueTypes(results)).Export(f.name)
	}
	for _, b := range builders {
		if _, err := b.Instantiate(ctx); err != nil {
			panic(err) // the list is wrong
		}
	}
}

// signatureTypes has the type for each of signatureLetters.
var signatureTypes = []api.ValueType{api.ValueTypeI32, api.ValueTypeI64, api.ValueTypeF32, api.ValueTypeF64}

const signatureLetters = "iIfF"

func valueTypes(signature string) (types []api.ValueType) {
	for _, c := range signature {
		types = append(types, signatureTypes[strings.IndexRune(signatureLetters, c)])
	}
	return types
}

// Compile checks, instruments and compiles a module. An error says why it is not a valid agent.
func (e *Engine) Compile(module []byte) (*Program, error) {
	metered, err := instrument(module, e.profile)
	if err != nil {
		return nil, err
	}
	if e.uncached == nil {
		return e.compile(metered)
	}
	if len(metered) >= cachedSize {
		if p, err := e.compile(metered); err == nil {
			return p, nil
		}
	}
	return e.uncached().compile(metered) // a damaged or full cache must not make a module invalid
}

func (e *Engine) compile(metered []byte) (p *Program, err error) {
	defer func() {
		if recover() != nil {
			p, err = nil, errors.New("it is not valid WebAssembly")
		}
	}()
	ctx := experimental.WithCompilationWorkers(context.Background(), runtime.GOMAXPROCS(0))
	compiled, err := e.runtime.CompileModule(ctx, metered)
	if err != nil {
		return nil, fmt.Errorf("it is not valid WebAssembly: %.200s", firstLine(err))
	}
	if e.profile.Trusted {
		e.provide(importsOf(compiled))
		return &Program{profile: e.profile, code: wazeroCode{e.runtime, compiled}}, nil
	}
	for _, name := range []string{initializer, entry} {
		f := compiled.ExportedFunctions()[name]
		if f == nil && name == entry || f != nil && (len(f.ParamTypes())+len(f.ResultTypes()) > 0 || imported(f)) {
			return nil, fmt.Errorf("its export %s must be a function of its own without parameters or results", name)
		}
	}
	return &Program{profile: e.profile, code: wazeroCode{e.runtime, compiled}}, nil
}

func imported(f api.FunctionDefinition) bool {
	_, _, is := f.Import()
	return is
}

// wazeroCode is a module that an Engine has compiled.
type wazeroCode struct {
	runtime  wazero.Runtime
	compiled wazero.CompiledModule
}

func (c wazeroCode) close() { _ = c.compiled.Close(context.Background()) }

func (c wazeroCode) instantiate(x *execution) (instance, error) {
	ctx := context.WithValue(context.Background(), executionKey{}, x)
	if x != nil && x.profile.Trusted {
		ctx = withMappedMemory(ctx)
	} else {
		ctx = withPooledMemory(ctx)
	}
	module, err := c.runtime.InstantiateModule(ctx, c.compiled, wazero.NewModuleConfig().WithName("").WithStartFunctions())
	if err != nil {
		return nil, err
	}
	in := &wazeroInstance{ctx: ctx, module: module, functions: map[string]api.Function{}}
	for i, name := range [...]string{fuelGlobal: fuelExport, depthGlobal: depthExport, causeGlobal: causeExport} {
		in.globals[i] = module.ExportedGlobal(name).(api.MutableGlobal)
	}
	return in, nil
}

type wazeroInstance struct {
	ctx       context.Context
	module    api.Module
	globals   [3]api.MutableGlobal
	functions map[string]api.Function
	stack     [16]uint64
}

func (in *wazeroInstance) close()             { _ = in.module.Close(in.ctx) }
func (in *wazeroInstance) memorySize() uint32 { return in.module.Memory().Size() }
func (in *wazeroInstance) read(at, size uint32) ([]byte, bool) {
	return in.module.Memory().Read(at, size)
}
func (in *wazeroInstance) write(at uint32, data []byte) bool {
	return in.module.Memory().Write(at, data)
}
func (in *wazeroInstance) global(index uint32) uint64       { return in.globals[index].Get() }
func (in *wazeroInstance) setGlobal(index uint32, v uint64) { in.globals[index].Set(v) }
func (in *wazeroInstance) exports(name string) bool         { return in.function(name) != nil }

func (in *wazeroInstance) function(name string) api.Function {
	f := in.functions[name]
	if f == nil {
		f = in.module.ExportedFunction(name)
		in.functions[name] = f
	}
	return f
}

func (in *wazeroInstance) call(name string, args []int32) (float64, error) {
	for i, arg := range args {
		in.stack[i] = uint64(uint32(arg))
	}
	f := in.function(name)
	err := f.CallWithStack(in.ctx, in.stack[:max(len(args), 1)])
	if results := f.Definition().ResultTypes(); len(results) > 0 && results[0] == api.ValueTypeF64 {
		return api.DecodeF64(in.stack[0]), err
	}
	return float64(int32(in.stack[0])), err
}
