//go:build tab

package sandbox

import (
	"encoding/binary"
	"errors"
	"sync"
	"syscall/js"
	"unsafe"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/worker"
)

// This file runs instrumented modules on the browser's engine, one instance at a time. The other side is
// node/browser/jobs/sandbox.ts. Frequent calls are imports, because syscall/js is slow and has no 64-bit integers.

// CompileAgentInBrowser is CompileInBrowser for an agent.
func CompileAgentInBrowser(module []byte, vetted bool) (*Program, error) {
	return agentProfile().CompileInBrowser(module, vetted)
}

// CompileInBrowser is Engine.Compile for the browser's engine. What that engine cannot decide, such as a call that
// overflows its smaller stack, is repeated in wazero's interpreter. A browser also accepts modules that wazero refuses, so
// the interpreter first checks a module, which is slow, unless it is vetted: known to be valid.
func (p Profile) CompileInBrowser(module []byte, vetted bool) (*Program, error) {
	interpreted := sync.OnceValues(func() (*Program, error) { return p.NewInterpreter().Compile(module) })
	if !vetted {
		checked, err := interpreted()
		if err != nil {
			return nil, err
		}
		linked, err := checked.code.instantiate(nil) // only this checks the types of the imports
		if err != nil {
			return checked, nil
		}
		linked.close()
	}
	metered, err := instrument(module, p)
	if err != nil {
		return nil, err
	}
	compiled := worker.Call("compile", worker.Array(p.confineMemory(metered)))
	if compiled.IsNull() {
		return interpreted()
	}
	c, imports := &browserCode{compiled: compiled}, compiled.Get("imports")
	for i := range imports.Length() {
		c.imports = append(c.imports, importOf(imports.Index(i).Get("module").String(), imports.Index(i).Get("name").String()))
	}
	return &Program{profile: p, code: c, fallback: func() (*Program, error) {
		worker.Call("inform", "the browser's engine cannot decide a job; the interpreter repeats it")
		return interpreted()
	}}, nil
}

// confineMemory does to an instrumented module what wazero does from outside: it limits the memory, and exposes it.
func (p Profile) confineMemory(metered []byte) []byte {
	const name, kindMemory, hasMaximum = reservedPrefix + "memory", 2, 1
	out := append(make([]byte, 0, len(metered)+64), magic...)
	for r := (&reader{rest: metered[len(magic):]}); len(r.rest) > 0; {
		id, content := r.byte(), r.bytes()
		switch id {
		case memorySection:
			m := &reader{rest: content}
			_, flags, initial, most := m.u32(), m.byte(), m.u32(), p.pages()
			if flags == hasMaximum {
				most = min(most, m.u32())
			}
			content = binary.AppendUvarint(binary.AppendUvarint([]byte{1, hasMaximum}, uint64(initial)), uint64(most))
		case exportSection:
			content = extend(content, append(append([]byte{byte(len(name))}, name...), kindMemory, 0))
		}
		out = append(binary.AppendUvarint(append(out, id), uint64(len(content))), content...)
	}
	return out
}

type browserCode struct {
	compiled js.Value
	imports  []hostFunction
}

func (*browserCode) close() {} // the browser collects the module

func (c *browserCode) instantiate(x *execution) (instance, error) {
	if !worker.Call("instantiate", c.compiled).Bool() {
		return nil, errUndecided
	}
	running = &browserInstance{code: c, x: x}
	return running, nil
}

// running is the instance that the imports below concern.
var running *browserInstance

type browserInstance struct {
	code   *browserCode
	x      *execution
	result float64
}

func (*browserInstance) close() {
	running = nil
	worker.Call("release")
}

func (*browserInstance) memorySize() uint32               { return guestMemorySize() }
func (*browserInstance) global(index uint32) uint64       { return guestGlobal(index) }
func (*browserInstance) setGlobal(index uint32, v uint64) { guestSetGlobal(index, v) }
func (*browserInstance) exports(name string) bool         { return worker.Call("exports", name).Bool() }

func inBounds(at, size uint32) bool { return uint64(at)+uint64(size) <= uint64(guestMemorySize()) }

func (*browserInstance) read(at, size uint32) ([]byte, bool) {
	if !inBounds(at, size) {
		return nil, false
	}
	b := make([]byte, size)
	guestRead(at, unsafe.SliceData(b), size)
	return b, true
}

func (*browserInstance) write(at uint32, data []byte) bool {
	ok := inBounds(at, uint32(len(data)))
	if ok {
		guestWrite(at, unsafe.SliceData(data), uint32(len(data)))
	}
	return ok
}

func (in *browserInstance) call(name string, args []int32) (float64, error) {
	if guestCall(name, unsafe.SliceData(args), uint32(len(args)), &in.result) {
		return in.result, nil
	}
	if trap := worker.Call("trap"); !trap.IsNull() {
		return 0, errors.New(trap.String())
	}
	return 0, errUndecided
}

// hostCall serves the running instance's import with the given index. No host function reads more than four parameters. It
// returns the i32 result, or -1 if the instance must be unwound.
//
//lint:ignore U1000 the worker calls it
//go:wasmexport sandboxHostCall
func hostCall(index uint32, a, b, c, d uint64) (result int64) {
	defer func() {
		if r := recover(); r == (stopped{}) {
			result = -1
		} else if r != nil {
			panic(r)
		}
	}()
	return int64(uint32(running.code.imports[index].call(running.x, []uint64{a, b, c, d})))
}

//go:wasmimport sandbox memorySize
func guestMemorySize() uint32

//go:wasmimport sandbox global
func guestGlobal(index uint32) uint64

//go:wasmimport sandbox setGlobal
func guestSetGlobal(index uint32, v uint64)

//go:wasmimport sandbox read
func guestRead(at uint32, to *byte, size uint32)

//go:wasmimport sandbox write
func guestWrite(at uint32, from *byte, size uint32)

// guestCall reports whether the function returned. result must be on the heap, since a host call may move the stack.
//
//go:wasmimport sandbox call
func guestCall(name string, args *int32, count uint32, result *float64) bool
