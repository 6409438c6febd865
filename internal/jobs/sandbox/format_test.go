package sandbox

import (
	"bytes"
	"encoding/binary"
	"slices"
	"strings"
	"testing"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"
	"github.com/tetratelabs/wazero/imports/wasi_snapshot_preview1"

	"github.com/lifegraph-os/lgos-sim/node/agent"
)

// source describes an agent that outputs the i32 which its code computes. Its function 0 is lgos.finish, and type 2 is
// free for a further import, which is then function 1.
type source struct {
	code                   []byte
	extraType, extraImport []byte
	tables, elements, data [][]byte
}

const i32Store = 0x36

func sized(b []byte) []byte { return append(binary.AppendUvarint(nil, uint64(len(b))), b...) }

func (s source) assemble() []byte {
	section := func(id byte, items ...[]byte) []byte {
		items = slices.DeleteFunc(slices.Clone(items), func(item []byte) bool { return item == nil })
		return append([]byte{id}, sized(append([]byte{byte(len(items))}, slices.Concat(items...)...))...)
	}
	entryIndex := byte(1)
	if s.extraImport != nil {
		entryIndex++
	}
	body := slices.Concat([]byte{0, opI32Const, 0}, s.code, []byte{i32Store, 0, 0, opI32Const, 0, opI32Const, 4, opCall, 0, opEnd})
	return slices.Concat([]byte(magic),
		section(typeSection, []byte{0x60, 2, typeI32, typeI32, 0}, []byte{0x60, 0, 0}, s.extraType),
		section(importSection, []byte("\x04lgos\x06finish\x00\x00"), s.extraImport),
		section(functionSection, []byte{1}),
		section(tableSection, s.tables...),
		section(memorySection, []byte{0, 1}),
		section(exportSection, append(sized([]byte(entry)), kindFunction, entryIndex)),
		section(elementSection, s.elements...),
		section(codeSection, sized(body)),
		section(dataSection, s.data...))
}

// engines are the compiler and the interpreter.
type engines [2]*Engine

func newEngines() engines {
	return engines{agentProfile().newEngine(wazero.NewRuntimeConfig()), NewInterpreter()}
}

// run returns the outcome of an agent's first step, on which both engines must agree.
func (both engines) run(t *testing.T, s source) *agent.Outcome {
	t.Helper()
	var outcomes [2]*agent.Outcome
	for i, e := range both {
		p, err := e.Compile(s.assemble())
		if err != nil {
			outcomes[i] = Refusal(err)
			continue
		}
		outcomes[i] = p.Step(&agent.Step{Fuel: 1 << 20})
		p.Close()
	}
	if !bytes.Equal(outcomes[0].Encode(), outcomes[1].Encode()) {
		t.Errorf("compiled: %+v; interpreted: %+v", outcomes[0], outcomes[1])
	}
	return outcomes[0]
}

// TestEveryWASICallLinks takes the calls and their types from wazero's implementation of WASI, and makes each on the
// descriptor 3. Those that would reach a file or a socket must fail.
func TestEveryWASICallLinks(t *testing.T) {
	runtime := wazero.NewRuntimeWithConfig(t.Context(), wazero.NewRuntimeConfigInterpreter())
	defer runtime.Close(t.Context())
	wasi, err := wasi_snapshot_preview1.NewBuilder(runtime).Compile(t.Context())
	if err != nil || len(wasi.ExportedFunctions()) != 46 {
		t.Fatalf("wazero does not have the 46 calls of WASI preview 1: %v", err)
	}
	both := newEngines()
	for name, f := range wasi.ExportedFunctions() {
		s := source{
			extraType:   slices.Concat([]byte{0x60}, sized(f.ParamTypes()), sized(f.ResultTypes())),
			extraImport: slices.Concat(sized([]byte(wasi_snapshot_preview1.ModuleName)), sized([]byte(name)), []byte{kindFunction, 2}),
		}
		for _, param := range f.ParamTypes() {
			if param == api.ValueTypeI64 {
				s.code = append(s.code, opI64Const, 3)
			} else {
				s.code = append(s.code, opI32Const, 3)
			}
		}
		s.code = append(s.code, opCall, 1)
		want := agent.Failure("")
		if name == "proc_exit" {
			s.code = append(s.code, opUnreachable)
			want = agent.GaveUp
		}
		o := both.run(t, s)
		family, _, _ := strings.Cut(name, "_")
		switch {
		case o.Failure != want:
			t.Errorf("%s: the run fails with %q: %s", name, o.Failure, o.Data)
		case slices.Contains([]string{"fd", "path", "sock"}, family) && o.Data[0] != badDescriptor:
			t.Errorf("%s returns %d, want EBADF", name, o.Data[0])
		}
	}
}

// TestWhatTheFormatAllows covers the additions of WebAssembly 2.0 that need no reference value and change no table.
func TestWhatTheFormatAllows(t *testing.T) {
	const funcref, i32Load, i32WrapI64, i32TruncF64 = 0x70, 0x28, 0xa7, 0xaa
	table := func(size byte) []byte { return []byte{funcref, 0, size} }
	seven := []byte{opI32Const, 7}
	atZero := []byte{opI32Const, 0, opEnd}
	both := newEngines()
	for name, s := range map[string]source{
		"select i32": {code: []byte{opI32Const, 7, opI32Const, 8, opI32Const, 1, 0x1c, 1, typeI32}},
		"select i64": {code: []byte{opI64Const, 8, opI64Const, 7, opI32Const, 0, 0x1c, 1, typeI64, i32WrapI64}},
		"select f64": {code: slices.Concat([]byte{opF64Const, 0, 0, 0, 0, 0, 0, 0x1c, 0x40, opF64Const}, make([]byte, 8),
			[]byte{opI32Const, 1, 0x1c, 1, typeF64, i32TruncF64})},
		"table.size":       {code: []byte{opPrefixed, 16, 0}, tables: [][]byte{table(7)}},
		"a second table":   {code: []byte{opPrefixed, 16, 1}, tables: [][]byte{table(1), table(7)}},
		"passive elements": {code: append([]byte{opPrefixed, 13, 0}, seven...), elements: [][]byte{{1, 0, 1, 1}}},
		"elements of a named table": {
			code:     []byte{opI32Const, 0, opI32Const, 7, i32Store, 0, 0, opI32Const, 0, opI32Const, 4, opI32Const, 0, opCallIndirect, 0, 1, opUnreachable},
			tables:   [][]byte{table(1), table(1)},
			elements: [][]byte{slices.Concat([]byte{2, 1}, atZero, []byte{0, 1, 0})},
		},
		"declared functions":     {code: seven, elements: [][]byte{{3, 0, 1, 1}}},
		"data of a named memory": {code: []byte{opI32Const, 0, i32Load, 0, 0}, data: [][]byte{slices.Concat([]byte{2, 0}, atZero, []byte{1, 7})}},
	} {
		o := both.run(t, s)
		if o.Action != agent.Finish || !bytes.Equal(o.Data, []byte{7, 0, 0, 0}) {
			t.Errorf("%s: got %s %q, want the output 7", name, o.Action, o.Data)
		}
	}

	fullTable := binary.AppendUvarint([]byte{funcref, 0}, maxItems)
	fullSegment := append([]byte{1, 0}, sized(make([]byte, maxItems))...)
	for says, s := range map[string]source{
		"instruction 0x1c":        {code: []byte{opUnreachable, 0x1c, 1, funcref}},
		"cannot change tables":    {code: []byte{opUnreachable, opPrefixed, 15, 0}, tables: [][]byte{table(1)}},
		"table entries":           {code: seven, tables: [][]byte{fullTable, table(1)}},
		"elements; the limit":     {code: seven, elements: [][]byte{fullSegment, {1, 0, 1, 1}}},
		"list of functions":       {code: seven, elements: [][]byte{{5, funcref, 1, 0xd2, 1, opEnd}}},
		"names a memory":          {code: seven, data: [][]byte{slices.Concat([]byte{2, 1}, atZero, []byte{0})}},
		"which agents do not get": {code: seven, extraImport: []byte("\x03env\x04open\x00\x01")},
	} {
		o := both.run(t, s)
		if o.Failure != agent.BadModule || !strings.Contains(string(o.Data), says) {
			t.Errorf("got %s %q, want the module refused with %q", o.Action, o.Data, says)
		}
	}
}
