package decode

import "iter"

// The classes of the frames of version 3 that carry operations.
const (
	gossipClass = 16
	askClass    = 32
	supplyClass = 35
)

// The topics of an ask that stores operations, and of one that names an element.
const opsTopic, elementTopic = 0, 1

// OpsIn iterates over the operations and packs in a frame of any kind.
func OpsIn(frame []byte) iter.Seq[[]byte] {
	return func(yield func([]byte) bool) { yieldOpsIn(frame, yield) } // small enough to be inlined, so that no frame allocates
}

func yieldOpsIn(frame []byte, yield func([]byte) bool) {
	if FrameKind(frame) == PushFrame {
		f, _ := OpenFrame(frame)
		f.pushHeader()
		f.pushedOps(yield)
		return
	}
	class, f := OpenV3Frame(frame)
	switch class {
	case gossipClass:
		f.Take(uint64(len(Key{})))
	case askClass:
		f.Take(uint64(len(Key{})))
		f.Number(0)
		if f.Number(0) == elementTopic {
			f.Take(uint64(len(ElementID{})))
			f.Number(0)
		}
	case supplyClass:
		f.Number(0) // the number of the fetch
		f.Number(0) // the next page
		f.Number(0) // whether the sender is behind
	default:
		return
	}
	for n := f.Number(0); n > 0 && len(f.Rest) > 0; n-- {
		if class == gossipClass {
			f.Number(0) // hops
		}
		if raw := f.Take(f.Number(0)); raw == nil || !yield(raw) {
			return
		}
	}
}

// RequestsReceipts reports whether a frame asks a neighbour or a beacon to confirm that it has stored the operations in it.
func RequestsReceipts(frame []byte) bool {
	if FrameKind(frame) == PushFrame {
		f, _ := OpenFrame(frame)
		receipt, _ := f.Push()
		return receipt
	}
	class, f := OpenV3Frame(frame)
	if class != askClass {
		return false
	}
	f.Take(uint64(len(Key{})))
	f.Number(0)
	return f.Number(0) == opsTopic
}
