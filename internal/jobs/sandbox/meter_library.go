package sandbox

import (
	"bytes"
	"slices"
)

// The instructions and types that only libraries may use.
const (
	opThrow    = 0x08
	opThrowRef = 0x0a
	opTryTable = 0x1f
	opVector   = 0xfd

	typeException = 0x69
	typeVector    = 0x7b
)

// The instructions after opVector.
const (
	opLastVectorStore = 11
	opVectorConst     = 12
	opShuffle         = 13
	opFirstLane       = 21
	opLastLane        = 34
	opF32x4Eq         = 65
	opF64x2Eq         = 71
	opBitselect       = 82
	opFirstLoadLane   = 84
	opLastStoreLane   = 91
	opLastLoadZero    = 93
	opLastVector      = 255 // the later ones are relaxed: their results depend on the processor
)

func (m *meter) localType() {
	if m.library && len(m.rest) > 0 && (m.rest[0] == typeException || m.rest[0] == typeVector) {
		m.byte()
	} else {
		m.valueType()
	}
}

// catchClause reads a clause of try_table. It branches to a label like br does, so it needs no instrumentation.
func (m *meter) catchClause() {
	const firstWithoutTag = 2
	if m.byte() < firstWithoutTag {
		m.u32()
	}
	m.u32()
}

// vector reads an instruction after opVector.
func (m *meter) vector() uint32 {
	sub := m.u32()
	if sub <= opLastVectorStore || sub >= opFirstLoadLane && sub <= opLastLoadZero {
		m.u32()
		m.u32()
	}
	switch {
	case sub == opVectorConst, sub == opShuffle:
		m.take(16)
	case sub >= opFirstLane && sub <= opLastLane, sub >= opFirstLoadLane && sub <= opLastStoreLane:
		m.byte()
	case sub > opLastVector:
		m.fail("it uses relaxed SIMD")
	}
	return sub
}

// canonicalizeVector is canonicalize for each lane, after an instruction that rounds, converts or does arithmetic.
func (m *meter) canonicalizeVector(sub uint32) {
	equal, nan := byte(opF32x4Eq), []byte{0, 0, 0xc0, 0x7f}
	switch {
	case slices.Contains([]uint32{94, 103, 104, 105, 106}, sub), sub >= 227 && sub <= 233: // from f32x4.sqrt to f32x4.max
	case slices.Contains([]uint32{95, 116, 117, 122, 148}, sub), sub >= 239 && sub <= 245: // the same of f64x2
		equal, nan = opF64x2Eq, []byte{0, 0, 0, 0, 0, 0, 0xf8, 0x7f}
	default:
		return
	}
	m.local(opLocalTee, scratchVector)
	m.emit(opVector, opVectorConst)
	m.emit(bytes.Repeat(nan, 16/len(nan))...)
	m.local(opLocalGet, scratchVector)
	m.local(opLocalGet, scratchVector)
	m.emit(opVector, equal, opVector, opBitselect)
}
