// Package sandbox computes the steps of agents, and runs the parsers of files, in wazero.
//
// A step's outcome, its fuel included, depends only on the module and the step: not on the machine, and not on whether
// wazero compiles or interprets.
package sandbox

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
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
			x := ctx.Value(executionKey{}).(*execution)
			x.charge(hostCallFuel)
			if result := f.do(x, stack); results != "" {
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

// Program is a compiled agent. It is safe for concurrent use.
type Program struct {
	engine   *Engine
	compiled wazero.CompiledModule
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
		return &Program{e, compiled}, nil
	}
	for _, name := range []string{"_initialize", entry} {
		f := compiled.ExportedFunctions()[name]
		if f == nil && name == entry || f != nil && (len(f.ParamTypes())+len(f.ResultTypes()) > 0 || imported(f)) {
			return nil, fmt.Errorf("its export %s must be a function of its own without parameters or results", name)
		}
	}
	return &Program{e, compiled}, nil
}

func imported(f api.FunctionDefinition) bool {
	_, _, is := f.Import()
	return is
}

// Close frees the program's machine code. No step may be running or follow.
func (p *Program) Close() { _ = p.compiled.Close(context.Background()) }

// Refusal returns the outcome of every step of a module that is not a valid agent.
func Refusal(err error) *agent.Outcome {
	return &agent.Outcome{Action: agent.Fail, Failure: agent.BadModule, Data: []byte("the module is refused: " + err.Error())}
}

// Step runs the agent from its start until its first host call without an answer, or until it ends.
func (p *Program) Step(s *agent.Step) *agent.Outcome {
	return p.execute(s, func(ctx context.Context, x *execution) error {
		return x.invoke(ctx, x.module.ExportedFunction(entry), nil)
	})
}

// execute instantiates and initializes the module, and then calls run.
func (p *Program) execute(s *agent.Step, run func(context.Context, *execution) error) *agent.Outcome {
	x := &execution{profile: p.engine.profile, answers: s.Answers, buffer: s.Args, random: rand.NewChaCha8([32]byte{})}
	ctx := context.WithValue(context.Background(), executionKey{}, x)
	var err error
	x.module, err = p.engine.runtime.InstantiateModule(ctx, p.compiled, wazero.NewModuleConfig().WithName("").WithStartFunctions())
	if err != nil {
		return Refusal(fmt.Errorf("it cannot be instantiated: %.200s", firstLine(err)))
	}
	defer x.module.Close(ctx)
	x.fuel = x.module.ExportedGlobal(fuelExport).(api.MutableGlobal)
	x.fuel.Set(s.Fuel - uint64(x.module.Memory().Size())>>logBytesPerFuel)
	x.depth = x.module.ExportedGlobal(depthExport).(api.MutableGlobal)
	if f := x.module.ExportedFunction("_initialize"); f != nil {
		err = x.invoke(ctx, f, nil)
	}
	if err == nil {
		err = run(ctx, x)
	}
	return x.conclude(s.Fuel, err)
}

// invoke calls an exported function. The stack has its parameters, and then its results.
func (x *execution) invoke(ctx context.Context, f api.Function, stack []uint64) error {
	x.depth.Set(0)
	return f.CallWithStack(ctx, stack)
}

// conclude completes the outcome of an execution that ended with err.
func (x *execution) conclude(granted uint64, err error) *agent.Outcome {
	o, left := x.outcome, int64(x.fuel.Get())
	o.Fuel = granted - uint64(max(left, 0))
	fail := func(f agent.Failure, format string, args ...any) {
		o.Action, o.Failure, o.Data = agent.Fail, f, fmt.Appendf(nil, format, args...)
	}
	switch cause := x.module.ExportedGlobal(causeExport).Get(); {
	case left < 0:
		fail(agent.OutOfFuel, "it used up its %d units of fuel", granted)
	case cause == causeDepth:
		fail(agent.TooDeep, "its calls are nested over %d deep", agent.MaxDepth)
	case cause == causeMemory:
		fail(agent.OutOfMemory, "it needs more memory than it declares, or than %d MiB", x.profile.Memory>>20)
	case o.Action != "":
	case err != nil:
		fail(agent.Trapped, "%s", strings.TrimPrefix(firstLine(err), "wasm error: "))
	default:
		o.Action = agent.Finish
	}
	return &o
}

// firstLine returns an error of wazero without its stack trace, which differs between the compiler and the interpreter.
func firstLine(err error) string {
	line, _, _ := strings.Cut(err.Error(), "\n")
	return line
}
