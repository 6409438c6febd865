package hostile

import (
	"encoding/binary"
	"slices"
	"strings"
)

// Code is a sequence of instructions.
type Code = []byte

// The indices of the functions of an assembled module.
const (
	Query = iota
	Propose
	Infer
	Read
	Log
	Finish
	Fail
	Extra // the import that Source.Import names; otherwise the entry
)

// Source describes a module with one page of memory and one function, the entry, which has an i32 local.
type Source struct {
	Entry  string // the name of its export; lgos_agent_1 by default
	Import string // one more import, as "module.name", of the type (i32, i32) -> i32
	Body   Code
}

// Assemble returns the module.
func (s Source) Assemble() []byte {
	const i32, withResult, withoutResult, entryType = 0x7f, 0, 1, 2
	var imports [][]byte
	for i, name := range []string{"lgos.query", "lgos.propose", "lgos.infer", "lgos.read", "lgos.log", "lgos.finish", "lgos.fail", s.Import} {
		kind := byte(withResult)
		if i >= Log && i <= Fail {
			kind = withoutResult
		}
		if module, field, ok := strings.Cut(name, "."); ok {
			imports = append(imports, slices.Concat(sized([]byte(module)), sized([]byte(field)), []byte{0, kind}))
		}
	}
	if s.Entry == "" {
		s.Entry = "lgos_agent_1"
	}
	return slices.Concat([]byte("\x00asm\x01\x00\x00\x00"),
		section(1, []byte{0x60, 2, i32, i32, 1, i32}, []byte{0x60, 2, i32, i32, 0}, []byte{0x60, 0, 0}),
		section(2, imports...),
		section(3, []byte{entryType}),
		section(5, []byte{0, 1}),
		section(7, append(sized([]byte(s.Entry)), 0, byte(len(imports)))),
		section(10, sized(slices.Concat([]byte{1, 1, i32}, s.Body, []byte{0x0b}))))
}

func sized(b []byte) []byte { return append(binary.AppendUvarint(nil, uint64(len(b))), b...) }

func section(id byte, items ...[]byte) []byte {
	return append([]byte{id}, sized(append([]byte{byte(len(items))}, slices.Concat(items...)...))...)
}

// Const pushes an i32 that is not negative.
func Const(n uint32) Code {
	code := Code{0x41}
	for ; n >= 0x40; n >>= 7 {
		code = append(code, byte(n)|0x80)
	}
	return append(code, byte(n))
}

// Call calls a function with the results of some code as its parameters.
func Call(function byte, params ...Code) Code {
	return append(slices.Concat(params...), 0x10, function)
}

// Drop discards the result of some code.
func Drop(code Code) Code { return append(slices.Clip(code), 0x1a) }

// Forever repeats some code.
func Forever(body ...Code) Code {
	return slices.Concat(Code{0x03, 0x40}, slices.Concat(body...), Code{0x0c, 0, 0x0b})
}

// Grow grows the memory, and pushes the result.
func Grow(pages uint32) Code { return append(Const(pages), 0x40, 0) }
