package decode

import (
	"encoding/binary"
	"iter"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Kinds of the frames that checkers decode, as version 1 encodes them. Version 2 adds V2KindOffset.
const (
	PushFrame    = 2
	HeadsFrame   = 3
	WantFrame    = 4
	SummaryFrame = 5
	ReceiptFrame = 6
	V2KindOffset = 64
)

// PullClass is the class of the frame of version 3 that begins a pull.
const PullClass = 25

// Frame reads one frame between nodes. Version 1 has big-endian integers of fixed width; version 2 has unsigned
// varints, and a hop count in a push. Truncated fields read as zero or nil.
type Frame struct {
	varints bool
	Rest    []byte
}

// FrameKind returns the kind of a frame of version 1 or 2, or 0 for any other bytes.
func FrameKind(b []byte) byte {
	switch {
	case len(b) < 2 || b[0] != 1 && b[0] != 2:
		return 0
	case b[0] == 2:
		return b[1] - V2KindOffset
	}
	return b[1]
}

// OpenFrame reads a frame up to and including its space. FrameKind must have recognized it.
func OpenFrame(b []byte) (f Frame, space Key) {
	f = Frame{varints: b[0] == 2, Rest: b[2:]}
	copy(space[:], f.Take(32))
	return f, space
}

// Take reads n bytes.
func (f *Frame) Take(n uint64) []byte {
	if n > uint64(len(f.Rest)) {
		f.Rest = nil
		return nil
	}
	b := f.Rest[:n]
	f.Rest = f.Rest[n:]
	return b
}

// Number reads an integer: width bytes in version 1, a varint in later versions.
func (f *Frame) Number(width uint64) (n uint64) {
	if f.varints {
		n, used := binary.Uvarint(f.Rest)
		if used <= 0 {
			f.Rest, n, used = nil, 0, 0
		}
		f.Take(uint64(used))
		return n
	}
	for _, b := range f.Take(width) {
		n = n<<8 | uint64(b)
	}
	return n
}

// Push reads whether a push requests a receipt, and returns an iterator over its operations and packs.
func (f *Frame) Push() (receipt bool, ops iter.Seq[[]byte]) {
	return f.pushHeader(), f.pushedOps
}

func (f *Frame) pushHeader() (receipt bool) {
	if f.varints {
		f.Take(1)
	}
	return f.Number(1)&1 == 1
}

func (f *Frame) pushedOps(yield func([]byte) bool) {
	for n := f.Number(2); n > 0 && len(f.Rest) > 0; n-- {
		if raw := f.Take(f.Number(4)); raw == nil || !yield(raw) {
			return
		}
	}
}

// IDs iterates over the operation ids of a want request or a receipt.
func (f *Frame) IDs(yield func(id Key) bool) {
	for n := f.Number(2); n > 0; n-- {
		if id := f.Take(32); id == nil || !yield(Key(id)) {
			return
		}
	}
}

// Summary iterates over the chains of a summary, each with the seq up to which the sender has it without a gap.
func (f *Frame) Summary(yield func(c ChainID, seq uint64) bool) {
	f.Number(1)
	for n := f.Number(2); n > 0; n-- {
		device := f.Take(32)
		if device == nil || !yield(ChainID{Key(device), f.Number(8)}, f.Number(8)) {
			return
		}
	}
}

// OpenV3Frame returns the class of a frame that version 3 added, and a reader for its fields. The class is 0 for any
// other frame.
func OpenV3Frame(b []byte) (class byte, f Frame) {
	if len(b) < 2 || b[0] != 3 || b[1] < 128 {
		return 0, Frame{}
	}
	return b[1] - 128, Frame{varints: true, Rest: b[2:]}
}

// EndedConn returns the connection of a ConnDown or a Close event.
func EndedConn(e *sim.Event) step.Conn {
	if e.Kind == sim.OnClose {
		return e.Effect.(*step.Close).Conn
	}
	return e.Input.(*step.ConnDown).Conn
}
