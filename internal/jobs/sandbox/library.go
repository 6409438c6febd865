package sandbox

import (
	"cmp"
	"errors"
	"slices"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"

	"github.com/lifegraph-os/lgos-sim/node/agent"
)

// importsOf returns a function for each import of a trusted module.
func importsOf(compiled wazero.CompiledModule) (functions []hostFunction) {
	for _, f := range compiled.ImportedFunctions() {
		module, name, _ := f.Import()
		if !slices.ContainsFunc(functions, func(f hostFunction) bool { return f.module == module && f.name == name }) {
			h := importOf(module, name)
			h.signature = cmp.Or(h.signature, signature(f.ParamTypes())+":"+signature(f.ResultTypes()))
			functions = append(functions, h)
		}
	}
	return functions
}

// importOf returns the function behind an import. Only a trusted module has imports beyond hostFunctions, and those have
// no fixed signature. A call of one ends the execution, except for Emscripten's notice that the memory has grown.
func importOf(module, name string) hostFunction {
	h := hostFunction{module: module, name: name}
	switch i := slices.IndexFunc(hostFunctions(), func(f hostFunction) bool { return f.module == module && f.name == name }); {
	case i >= 0:
		h = hostFunctions()[i]
	case name == "emscripten_notify_memory_growth":
		h.do = func(*execution, []uint64) uint64 { return 0 }
	default:
		h.do = func(x *execution, _ []uint64) uint64 { x.fail(agent.Trapped, "it called %s", name); return 0 }
	}
	return h
}

func signature(types []api.ValueType) (letters string) {
	for _, t := range types {
		letters += string(signatureLetters[slices.Index(signatureTypes, t)])
	}
	return letters
}

// Library is a fresh instance of a library. If a method hits a limit or a trap, it does not return: Drive does.
type Library struct {
	x    *execution
	args [16]int32
	err  error
}

// Drive lets a function use a new instance of a library, with some fuel for all its calls. The outcome's action is
// agent.Finish if the function returned, and otherwise agent.Fail. In a browser the function may be called again.
func (p *Program) Drive(fuel uint64, use func(*Library)) *agent.Outcome {
	return p.execute(&agent.Step{Fuel: fuel}, func(x *execution) (err error) {
		l := &Library{x: x, err: errors.New("stopped")}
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

// Call calls an exported function whose parameters are i32, and returns its result if that is an i32.
func (l *Library) Call(name string, args ...int32) int32 { return int32(l.CallFloat(name, args...)) }

// CallFloat is Call for a function whose result is an f64.
func (l *Library) CallFloat(name string, args ...int32) float64 {
	l.x.charge(hostCallFuel)
	result, err := l.x.invoke(name, l.args[:copy(l.args[:], args)]) // the copy keeps the callers' arguments off the heap
	if err != nil {
		l.err = err
		panic(stopped{})
	}
	return result
}

// Memory returns a part of the library's memory, which must not be changed and is valid until the next call.
func (l *Library) Memory(at, size int32) []byte { return l.x.memory(uint64(at), uint64(size)) }

// Store writes to the library's memory.
func (l *Library) Store(at int32, data []byte) { l.x.store(uint64(at), data) }

// Charge counts work that the caller does for the library.
func (l *Library) Charge(fuel int) { l.x.charge(uint64(fuel)) }

// FuelLeft returns the fuel that is not used yet.
func (l *Library) FuelLeft() uint64 { return l.x.module.global(fuelGlobal) }
