package sandbox

import (
	"encoding/binary"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/agent"
)

// The opcodes that the instrumentation treats specially or emits.
const (
	opUnreachable  = 0x00
	opNop          = 0x01
	opBlock        = 0x02
	opLoop         = 0x03
	opIf           = 0x04
	opElse         = 0x05
	opEnd          = 0x0b
	opBr           = 0x0c
	opBrIf         = 0x0d
	opBrTable      = 0x0e
	opReturn       = 0x0f
	opCall         = 0x10
	opCallIndirect = 0x11
	opDrop         = 0x1a
	opSelect       = 0x1b
	opTypedSelect  = 0x1c
	opLocalGet     = 0x20
	opLocalSet     = 0x21
	opLocalTee     = 0x22
	opGlobalGet    = 0x23
	opGlobalSet    = 0x24
	opFirstLoad    = 0x28
	opLastStore    = 0x3e
	opMemorySize   = 0x3f
	opMemoryGrow   = 0x40
	opI32Const     = 0x41
	opI64Const     = 0x42
	opF32Const     = 0x43
	opF64Const     = 0x44
	opFirstNumeric = 0x45
	opI32LtS       = 0x48
	opI32GtU       = 0x4b
	opI64LtS       = 0x53
	opF32Eq        = 0x5b
	opF64Eq        = 0x61
	opI32Add       = 0x6a
	opI64Sub       = 0x7d
	opI64Shl       = 0x86
	opI64ShrU      = 0x88
	opI64ExtendU   = 0xad
	opF32Demote    = 0xb6
	opF64Promote   = 0xbb
	opLastNumeric  = 0xc4
	opPrefixed     = 0xfc

	emptyBlock = 0x40
)

// The instructions after opPrefixed.
const (
	opLastSaturating = 7
	opMemoryInit     = 8
	opDataDrop       = 9
	opMemoryCopy     = 10
	opMemoryFill     = 11
	opElemDrop       = 13
	opTableSize      = 16
)

// An instruction costs one unit of fuel, and a call one more for each local variable. Work on memory costs by length.
const (
	logBytesPerFuel = 3
	logFuelPerPage  = 16 - logBytesPerFuel
)

// valuesPerFrame is how many values of a function count as one level of depth. It keeps the deepest permitted stack
// below the engines' own limits, which differ.
const valuesPerFrame = 2048

// The locals that the instrumentation adds after a function's own.
const (
	depthLocal = iota
	grownLocal // the result of memory.grow
	scratchI32
	scratchF32
	scratchF64
	scratchVector // only in a library
)

// meter instruments one function. It cuts the code into segments that are entered only at their start, and charges each
// in advance. The fuel is checked only where execution can repeat or take long: on entry, at the top of a loop, and
// before work on memory.
type meter struct {
	*reader
	library         bool
	globals, locals uint32 // the module's and the function's own
	out             []byte
	segment         []byte // the current one, instrumented
	cost            uint64 // of that segment
	nesting, blocks int
}

// code instruments the code section.
func (w *rewriter) code(r *reader) []byte {
	out, m, next := binary.AppendUvarint(nil, uint64(len(w.functions))), meter{globals: w.globals, library: w.Library}, 0
	n := r.each(uint32(len(w.functions)), "function bodies", func() {
		m.reader = &reader{rest: r.take(r.atMost(maxBody, "bytes in a function"))}
		if m.function(w.params[w.functions[next]]); m.err != nil {
			r.fail("function body %d: %v", next, m.err)
		}
		out, next = append(binary.AppendUvarint(out, uint64(len(m.out))), m.out...), next+1
	})
	if int(n) != len(w.functions) {
		r.fail("a function has no body")
	}
	return out
}

func (m *meter) function(params uint32) {
	start := m.rest
	m.locals = params
	m.each(maxLocals, "locals", func() { m.locals += m.atMost(maxLocals-m.locals, "more locals"); m.localType() })
	added := [][]byte{{3, typeI32}, {1, typeF32}, {1, typeF64}}
	if m.library {
		added = append(added, []byte{1, typeVector})
	}
	m.out = append(m.out[:0], extend(m.since(start), added...)...)
	m.segment, m.cost, m.nesting, m.blocks = m.segment[:0], uint64(m.locals), 1, 0
	m.checkFuel()
	m.checkDepth(1 + (uint64(m.locals)+uint64(len(m.rest))/2)/valuesPerFrame)
	for m.nesting > 0 && m.err == nil {
		m.instruction()
	}
	if len(m.rest) > 0 {
		m.fail("it has code after its end")
	}
	if int64(m.blocks)*int64(m.locals) > maxLocalUses && !m.library {
		m.fail("it has too many locals for so many blocks")
	}
}

// instruction copies one instruction, with what it needs before and after it.
func (m *meter) instruction() {
	start := m.rest
	op := m.byte()
	sub := m.immediates(op)
	switch {
	case op == opCall, op == opCallIndirect:
		m.local(opLocalGet, depthLocal)
		m.global(opGlobalSet, depthGlobal)
	case op == opPrefixed && (sub == opMemoryInit || sub == opMemoryCopy || sub == opMemoryFill):
		m.chargeOperand(opI64ShrU, logBytesPerFuel)
	}
	if op == opMemoryGrow {
		m.grow(m.since(start))
	} else {
		m.emit(m.since(start)...)
	}
	if op != opBlock && op != opEnd && op != opElse {
		m.cost++
	}
	switch {
	case op == opLoop:
		m.endSegment()
		m.checkFuel()
	case op == opIf, op == opElse, op >= opThrow && op <= opReturn:
		m.endSegment()
	case op == opVector:
		m.canonicalizeVector(sub)
	case op >= 0x8d && op <= 0x97, op == opF32Demote: // from f32.ceil to f32.max
		m.canonicalize(scratchF32, opF32Eq, opF32Const, 0, 0, 0xc0, 0x7f)
	case op >= 0x9b && op <= 0xa5, op == opF64Promote: // from f64.ceil to f64.max
		m.canonicalize(scratchF64, opF64Eq, opF64Const, 0, 0, 0, 0, 0, 0, 0xf8, 0x7f)
	}
}

// immediates reads what follows an opcode, and returns the instruction after opPrefixed or opVector.
func (m *meter) immediates(op byte) (sub uint32) {
	switch {
	case op == opBlock, op == opLoop, op == opIf, op == opTryTable && m.library:
		if m.leb(5); op == opTryTable {
			m.each(maxItems, "catch clauses", m.catchClause)
		}
		if m.nesting, m.blocks = m.nesting+1, m.blocks+1; m.nesting > maxNesting {
			m.fail("its blocks are nested over %d deep", maxNesting)
		}
	case op == opEnd:
		m.nesting--
	case op == opBr, op == opBrIf, op == opCall, op == opMemorySize, op == opMemoryGrow, op == opThrow && m.library:
		m.u32()
	case op == opBrTable:
		m.each(maxItems, "branch targets", func() { m.u32() })
		m.u32()
	case op == opCallIndirect, op >= opFirstLoad && op <= opLastStore:
		m.u32()
		m.u32()
	case op >= opLocalGet && op <= opLocalTee:
		m.index(m.locals, "local")
	case op == opGlobalGet, op == opGlobalSet:
		m.index(m.globals, "global")
	case op == opI32Const:
		m.leb(5)
	case op == opI64Const:
		m.leb(10)
	case op == opF32Const:
		m.take(4)
	case op == opF64Const:
		m.take(8)
	case op == opTypedSelect && m.selectsNumber():
		m.take(2)
	case op == opPrefixed:
		return m.prefixed()
	case op == opVector && m.library:
		return m.vector()
	case op >= opFirstNumeric && op <= opLastNumeric, op == opThrowRef && m.library:
	case !slices.Contains([]byte{opUnreachable, opNop, opElse, opReturn, opDrop, opSelect}, op):
		m.fail("it uses the instruction %#x; agents have no SIMD, threads, references or tail calls", op)
	}
	return 0
}

// selectsNumber reports whether a list of exactly one numeric type follows.
func (m *meter) selectsNumber() bool {
	return len(m.rest) >= 2 && m.rest[0] == 1 && isNumberType(m.rest[1])
}

func (m *meter) prefixed() uint32 {
	sub := m.u32()
	switch {
	case sub <= opLastSaturating:
	case sub == opMemoryInit, sub == opMemoryCopy:
		m.u32()
		m.u32()
	case sub == opDataDrop, sub == opMemoryFill, sub == opElemDrop, sub == opTableSize:
		m.u32()
	default:
		m.fail("it uses the instruction 0xfc %d; agents cannot change tables", sub)
	}
	return sub
}

func (m *meter) emit(code ...byte) { m.segment = append(m.segment, code...) }

func (m *meter) local(op byte, added uint32) {
	m.segment = binary.AppendUvarint(append(m.segment, op), uint64(m.locals+added))
}

func (m *meter) global(op byte, added uint32) {
	m.segment = binary.AppendUvarint(append(m.segment, op), uint64(m.globals+added))
}

// endSegment writes the current segment, after the code that charges for it.
func (m *meter) endSegment() {
	if fuel := uint64(m.globals + fuelGlobal); m.cost > 0 {
		m.out = binary.AppendUvarint(append(m.out, opGlobalGet), fuel)
		m.out = appendSigned(append(m.out, opI64Const), m.cost)
		m.out = binary.AppendUvarint(append(m.out, opI64Sub, opGlobalSet), fuel)
	}
	m.out, m.segment, m.cost = append(m.out, m.segment...), m.segment[:0], 0
}

func (m *meter) checkFuel() {
	m.global(opGlobalGet, fuelGlobal)
	m.emit(opI64Const, 0, opI64LtS, opIf, emptyBlock, opUnreachable, opEnd)
}

// trapIf traps if the condition on the stack holds.
func (m *meter) trapIf(cause byte) {
	m.emit(opIf, emptyBlock, opI32Const, cause)
	m.global(opGlobalSet, causeGlobal)
	m.emit(opUnreachable, opEnd)
}

// checkDepth computes the function's depth from its caller's. Each call passes it on, so a return has nothing to undo.
func (m *meter) checkDepth(weight uint64) {
	m.global(opGlobalGet, depthGlobal)
	m.segment = append(appendSigned(append(m.segment, opI32Const), weight), opI32Add)
	m.local(opLocalTee, depthLocal)
	m.segment = append(appendSigned(append(m.segment, opI32Const), agent.MaxDepth), opI32GtU)
	m.trapIf(causeDepth)
}

// chargeOperand charges for the length on top of the stack, shifted by some bits, and leaves it there.
func (m *meter) chargeOperand(shift, bits byte) {
	m.local(opLocalTee, scratchI32)
	m.global(opGlobalGet, fuelGlobal)
	m.local(opLocalGet, scratchI32)
	m.emit(opI64ExtendU, opI64Const, bits, shift, opI64Sub)
	m.global(opGlobalSet, fuelGlobal)
	m.checkFuel()
}

// grow emits memory.grow, traps if it fails, and otherwise charges for the new pages.
func (m *meter) grow(instruction []byte) {
	m.local(opLocalTee, scratchI32)
	m.emit(instruction...)
	m.local(opLocalTee, grownLocal)
	m.local(opLocalGet, grownLocal)
	m.emit(opI32Const, 0, opI32LtS)
	m.trapIf(causeMemory)
	m.local(opLocalGet, scratchI32)
	m.chargeOperand(opI64Shl, logFuelPerPage)
	m.emit(opDrop)
}

// canonicalize replaces a NaN on top of the stack by the one that the constant instruction gives. The sign and the
// payload of a computed NaN depend on the processor.
func (m *meter) canonicalize(scratch uint32, equal byte, constant ...byte) {
	m.local(opLocalTee, scratch)
	m.emit(constant...)
	m.local(opLocalGet, scratch)
	m.local(opLocalGet, scratch)
	m.emit(equal, opSelect)
}
