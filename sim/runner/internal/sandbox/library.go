package sandbox

import (
	"context"
	"errors"
	"slices"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"

	"github.com/lifegraph-os/lgos-sim/node/agent"
)

// importsOf returns a function for each import of a trusted module. Those that agents get work alike. The other calls of
// WASI, which concern files, fail, and any other import ends the execution.
func importsOf(compiled wazero.CompiledModule) (functions []hostFunction) {
	for _, f := range compiled.ImportedFunctions() {
		module, name, _ := f.Import()
		if slices.ContainsFunc(functions, func(f hostFunction) bool { return f.module == module && f.name == name }) {
			continue
		}
		h := hostFunction{module: module, name: name, signature: signature(f.ParamTypes()) + ":" + signature(f.ResultTypes())}
		switch i := slices.IndexFunc(hostFunctions(), func(f hostFunction) bool { return f.module == module && f.name == name }); {
		case i >= 0:
			h = hostFunctions()[i]
		case module == "wasi_snapshot_preview1":
			h.do = func(*execution, []uint64) uint64 { return badDescriptor }
		case name == "emscripten_notify_memory_growth":
			h.do = func(*execution, []uint64) uint64 { return 0 }
		default:
			h.do = func(x *execution, _ []uint64) uint64 { x.fail(agent.Trapped, "it called %s", name); return 0 }
		}
		functions = append(functions, h)
	}
	return functions
}

func signature(types []api.ValueType) (letters string) {
	for _, t := range types {
		letters += string(signatureLetters[slices.Index(signatureTypes, t)])
	}
	return letters
}

// Library is a fresh instance of a library. If a method hits a limit or a trap, it does not return: Drive does.
type Library struct {
	ctx       context.Context
	x         *execution
	functions map[string]api.Function
	stack     [16]uint64
	err       error
}

// Drive lets a function use a new instance of a library, with some fuel for all its calls. The outcome's action is
// agent.Finish if the function returned, and otherwise agent.Fail.
func (p *Program) Drive(fuel uint64, use func(*Library)) *agent.Outcome {
	return p.execute(&agent.Step{Fuel: fuel}, func(ctx context.Context, x *execution) (err error) {
		l := &Library{ctx: ctx, x: x, functions: map[string]api.Function{}, err: errors.New("stopped")}
		defer func() {
			if r := recover(); r == (stopped{}) {
				err = l.err
			} else if r != nil {
				panic(r)
			}
		}()
		use(l)
		return nil
	})
}

// Call calls an exported function whose parameters are i32, and returns the bits of its result, if it has one.
func (l *Library) Call(name string, args ...int32) uint64 {
	f := l.functions[name]
	if f == nil {
		f = l.x.module.ExportedFunction(name)
		l.functions[name] = f
	}
	for i, arg := range args {
		l.stack[i] = uint64(uint32(arg))
	}
	l.x.charge(hostCallFuel)
	if err := l.x.invoke(l.ctx, f, l.stack[:max(len(args), 1)]); err != nil {
		l.err = err
		panic(stopped{})
	}
	return l.stack[0]
}

// Memory returns a part of the library's memory, which is valid until the next call.
func (l *Library) Memory(at, size int32) []byte { return l.x.memory(uint64(at), uint64(size)) }

// Charge counts work that the caller does for the library.
func (l *Library) Charge(fuel int) { l.x.charge(uint64(fuel)) }
