package decode

import (
	"encoding/binary"
	"iter"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Kinds of frames that are looked into. Version 1 writes them so, version 2 as 64 more.
const (
	PushFrame    = 2
	HeadsFrame   = 3
	WantFrame    = 4
	SummaryFrame = 5
	ReceiptFrame = 6
	V2KindOffset = 64
)

// Frame is one frame between nodes, read by the table of its protocol version: version 1 has integers of fixed width, big
// endian; version 2 has unsigned varints, and a byte of hops in a push. What is cut short reads as nothing.
type Frame struct {
	newer bool
	Rest  []byte
}

// FrameKind is the kind of a frame of either version, 0 of none.
func FrameKind(b []byte) byte {
	switch {
	case len(b) < 2 || b[0] != 1 && b[0] != 2:
		return 0
	case b[0] == 2:
		return b[1] - V2KindOffset
	}
	return b[1]
}

// OpenFrame reads up to the space of a frame, which FrameKind knows.
func OpenFrame(b []byte) (f Frame, space Key) {
	f = Frame{newer: b[0] == 2, Rest: b[2:]}
	copy(space[:], f.Take(32))
	return f, space
}

func (f *Frame) Take(n uint64) []byte {
	if n > uint64(len(f.Rest)) {
		f.Rest = nil
		return nil
	}
	b := f.Rest[:n]
	f.Rest = f.Rest[n:]
	return b
}

// Number reads an integer: so many bytes of version 1, a varint of version 2.
func (f *Frame) Number(width uint64) (n uint64) {
	if f.newer {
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

// Push reads the flag of a push, and goes through its operations and packs.
func (f *Frame) Push() (receipt bool, ops iter.Seq[[]byte]) {
	if f.newer {
		f.Take(1)
	}
	receipt = f.Number(1)&1 == 1
	return receipt, func(yield func([]byte) bool) {
		for n := f.Number(2); n > 0 && len(f.Rest) > 0; n-- {
			if raw := f.Take(f.Number(4)); raw == nil || !yield(raw) {
				return
			}
		}
	}
}

// IDs goes through those that a want asks for, or a receipt is for.
func (f *Frame) IDs(yield func(id Key) bool) {
	for n := f.Number(2); n > 0; n-- {
		if id := f.Take(32); id == nil || !yield(Key(id)) {
			return
		}
	}
}

// Summary goes through the tips of chains: how far the asker holds each without a gap.
func (f *Frame) Summary(yield func(c ChainID, seq uint64) bool) {
	f.Number(1)
	for n := f.Number(2); n > 0; n-- {
		device := f.Take(32)
		if device == nil || !yield(ChainID{Key(device), f.Number(8)}, f.Number(8)) {
			return
		}
	}
}

// OpenV3Frame reads the class of a frame that version 3 added, 0 of any other; its fields follow.
func OpenV3Frame(b []byte) (class byte, f Frame) {
	if len(b) < 2 || b[0] != 3 || b[1] < 128 {
		return 0, Frame{}
	}
	return b[1] - 128, Frame{newer: true, Rest: b[2:]}
}

// EndedConn is the connection of a ConnDown or a Close.
func EndedConn(e *sim.Event) step.Conn {
	if e.Kind == sim.OnClose {
		return e.Effect.(*step.Close).Conn
	}
	return e.Input.(*step.ConnDown).Conn
}
