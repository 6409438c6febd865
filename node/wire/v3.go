package wire

import "encoding/binary"

// Version 3 sends version 2 frames unchanged and adds new ones. Their layout is 3, 128 + class, and then the fields in
// the order of the frame's fields method. Integers are varints as in version 2; lists and texts are length-prefixed.
const v3Offset = 128

// v3Classes is greater than every class.
const v3Classes = 48

// v3Table returns the name and the constructor of a version 3 frame class. Each protocol family has eight class
// numbers.
func v3Table(class uint8) (name string, newFrame func() v3Frame) {
	switch class {
	// Membership, from 8.
	case ClassNeighbour:
		return "neighbour", func() v3Frame { return new(Neighbour) }
	case ClassWelcome:
		return "welcome", func() v3Frame { return new(Welcome) }
	case ClassForwardJoin:
		return "forward join", func() v3Frame { return new(ForwardJoin) }
	case ClassDisconnect:
		return "disconnect", func() v3Frame { return new(Disconnect) }
	case ClassShuffle:
		return "shuffle", func() v3Frame { return new(Shuffle) }

	// Broadcast, from 16.
	case ClassGossip:
		return "gossip", func() v3Frame { return new(Gossip) }
	case ClassIHave:
		return "ihave", func() v3Frame { return new(IHave) }
	case ClassIWant:
		return "iwant", func() v3Frame { return new(IWant) }
	case ClassIDontWant:
		return "idontwant", func() v3Frame { return new(IDontWant) }
	case ClassGraft:
		return "graft", func() v3Frame { return new(Graft) }
	case ClassSurvey:
		return "survey", func() v3Frame { return new(Survey) }
	case ClassSounding:
		return "sounding", func() v3Frame { return new(Sounding) }
	case ClassPrune:
		return "prune", func() v3Frame { return new(Prune) }

		// Reconciliation, from 24.
	case ClassFrontier:
		return "frontier", func() v3Frame { return new(Frontier) }
	case ClassPull:
		return "pull", func() v3Frame { return new(Pull) }
	case ClassCells:
		return "cells", func() v3Frame { return new(Cells) }
	case ClassRanges:
		return "ranges", func() v3Frame { return new(Ranges) }
	case ClassFingerprints:
		return "fingerprints", func() v3Frame { return new(Fingerprints) }
	case ClassProgress:
		return "progress", func() v3Frame { return new(Progress) }
	case ClassResume:
		return "resume", func() v3Frame { return new(Resume) }

		// Replication, from 32.
	case ClassAsk:
		return "ask", func() v3Frame { return new(Ask) }
	case ClassAnswer:
		return "answer", func() v3Frame { return new(Answer) }
	case ClassFetch:
		return "fetch", func() v3Frame { return new(Fetch) }
	case ClassSupply:
		return "supply", func() v3Frame { return new(Supply) }

		// Signaling and relays, from 40.
	case ClassSignal:
		return "signal", func() v3Frame { return new(Signal) }
	case ClassRegister:
		return "register", func() v3Frame { return new(Register) }
	case ClassRegistered:
		return "registered", func() v3Frame { return new(Registered) }

		// Private tasks.
	case ClassTask:
		return "task", func() v3Frame { return new(Task) }
	}
	return "", nil
}

// v3Frame is a frame added in version 3. One method both encodes and decodes it, so the two cannot diverge.
type v3Frame interface {
	Frame
	fields(c *coder)
}

func appendV3(b []byte, f Frame) []byte {
	a, is := f.(v3Frame)
	if !is {
		return appendV2(b, f)
	}
	c := coder{out: append(b, V3, v3Offset+a.class())}
	a.fields(&c)
	return c.out
}

func decodeV3(kind byte, c *reader, h *Holder) Frame {
	f := h.frameFor(kind - v3Offset)
	if f == nil {
		return nil
	}
	h.coder.in = *c
	f.fields(&h.coder)
	c.err = h.coder.in.err
	return f
}

// frameFor returns the holder's reusable frame of a version 3 class, or nil if there is no such class.
func (h *Holder) frameFor(class uint8) v3Frame {
	_, newFrame := v3Table(class)
	if newFrame == nil {
		return nil
	}
	if h.v3Frames[class] == nil {
		h.v3Frames[class] = newFrame()
	}
	return h.v3Frames[class]
}

// coder encodes fields to out or, if out is nil, decodes them from in.
type coder struct {
	out []byte
	in  reader
}

// fixed codes a byte string of known length.
func (c *coder) fixed(b []byte) {
	if c.out != nil {
		c.out = append(c.out, b...)
	} else {
		copy(b, c.in.take(uint64(len(b))))
	}
}

// count codes an integer of at most limit. It returns n when encoding, and the value read when decoding.
func (c *coder) count(n, limit uint64) uint64 {
	if c.out == nil {
		return c.in.count(limit)
	}
	if n > limit {
		panic("wire: list over its limit")
	}
	c.out = binary.AppendUvarint(c.out, n)
	return n
}

func (c *coder) flag(set *bool) { *set = c.count(uint64(boolByte(*set)), 1) == 1 }

// varUint codes any value of an unsigned integer type as a varint.
func varUint[T ~uint8 | ~uint16 | ~uint32 | ~uint64](c *coder, n *T) {
	*n = T(c.count(uint64(*n), uint64(^T(0))))
}

// byteList codes up to limit items of size bytes each. The decoded slice aliases the frame's bytes.
func byteList[T ~[]byte](c *coder, b *T, size, limit int) {
	n := c.count(uint64(len(*b)/size), uint64(limit))
	if c.out != nil {
		c.out = append(c.out, *b...)
	} else {
		*b = c.in.take(n * uint64(size))
	}
}

// list codes up to limit items, each with the function item.
func list[T any](c *coder, items *[]T, limit int, item func(*coder, *T)) {
	n := int(c.count(uint64(len(*items)), uint64(limit)))
	if c.out == nil {
		clear(*items) // stale items past the end of a shorter list would keep their packet alive
		*items = (*items)[:0]
	}
	for i := 0; i < n && c.in.err == nil; i++ {
		if c.out == nil {
			*items = append(*items, *new(T))
		}
		item(c, &(*items)[i])
	}
}
