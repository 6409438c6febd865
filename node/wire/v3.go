package wire

import "encoding/binary"

// Version 3 sends the frames of version 2 as they are, and adds others: 3, 128 + class, then the fields in the order in which
// the frame's method fields names them. Integers are varints as in version 2; a list or a text begins with its length.
const v3Offset = 128

// v3Classes is above every class.
const v3Classes = 48

// v3Table names an added class and makes an empty frame of it. Each family has eight numbers.
func v3Table(class uint8) (name string, blank func() added) {
	switch class {
	// Membership, from 8.
	case ClassNeighbour:
		return "neighbour", func() added { return new(Neighbour) }
	case ClassWelcome:
		return "welcome", func() added { return new(Welcome) }
	case ClassForwardJoin:
		return "forward join", func() added { return new(ForwardJoin) }
	case ClassDisconnect:
		return "disconnect", func() added { return new(Disconnect) }
	case ClassShuffle:
		return "shuffle", func() added { return new(Shuffle) }

	// Broadcast, from 16.
	case ClassGossip:
		return "gossip", func() added { return new(Gossip) }
	case ClassIHave:
		return "ihave", func() added { return new(IHave) }
	case ClassIWant:
		return "iwant", func() added { return new(IWant) }
	case ClassIDontWant:
		return "idontwant", func() added { return new(IDontWant) }
	case ClassGraft:
		return "graft", func() added { return new(Graft) }
	case ClassSurvey:
		return "survey", func() added { return new(Survey) }
	case ClassSounding:
		return "sounding", func() added { return new(Sounding) }
	case ClassPrune:
		return "prune", func() added { return new(Prune) }

		// Reconciliation, from 24.
	case ClassFrontier:
		return "frontier", func() added { return new(Frontier) }
	case ClassPull:
		return "pull", func() added { return new(Pull) }
	case ClassCells:
		return "cells", func() added { return new(Cells) }
	case ClassRanges:
		return "ranges", func() added { return new(Ranges) }
	case ClassFingerprints:
		return "fingerprints", func() added { return new(Fingerprints) }
	case ClassProgress:
		return "progress", func() added { return new(Progress) }
	case ClassResume:
		return "resume", func() added { return new(Resume) }

		// Replication, from 32.
	case ClassAsk:
		return "ask", func() added { return new(Ask) }
	case ClassAnswer:
		return "answer", func() added { return new(Answer) }
	case ClassFetch:
		return "fetch", func() added { return new(Fetch) }
	case ClassSupply:
		return "supply", func() added { return new(Supply) }

		// Signaling and relays, from 40.
	case ClassSignal:
		return "signal", func() added { return new(Signal) }
	case ClassRegister:
		return "register", func() added { return new(Register) }
	case ClassRegistered:
		return "registered", func() added { return new(Registered) }
	}
	return "", nil
}

// added is a frame that came with version 3. One method both writes and reads it, so that the two cannot differ.
type added interface {
	Frame
	fields(c *coder)
}

func appendV3(b []byte, f Frame) []byte {
	a, is := f.(added)
	if !is {
		return appendV2(b, f)
	}
	c := coder{out: append(b, V3, v3Offset+a.class())}
	a.fields(&c)
	return c.out
}

func decodeV3(kind byte, c *cursor, h *Holder) Frame {
	f := h.blank(kind - v3Offset)
	if f == nil {
		return nil
	}
	h.coder.in = *c
	f.fields(&h.coder)
	c.err = h.coder.in.err
	return f
}

// blank is the holder's frame of an added class, or nil.
func (h *Holder) blank(class uint8) added {
	_, blank := v3Table(class)
	if blank == nil {
		return nil
	}
	if h.added[class] == nil {
		h.added[class] = blank()
	}
	return h.added[class]
}

// coder writes fields to out or, where that is nil, reads them from in.
type coder struct {
	out []byte
	in  cursor
}

// fixed is bytes of a known length.
func (c *coder) fixed(b []byte) {
	if c.out != nil {
		c.out = append(c.out, b...)
	} else {
		copy(b, c.in.take(uint64(len(b))))
	}
}

// count is an integer up to a limit: the one given where it is written, else the one read.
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

func (c *coder) flag(set *bool) { *set = c.count(uint64(flag(*set)), 1) == 1 }

// number is any integer of its type.
func number[T ~uint8 | ~uint16 | ~uint32 | ~uint64](c *coder, n *T) {
	*n = T(c.count(uint64(*n), uint64(^T(0))))
}

// packed is up to limit items of size bytes each. What is read is part of the frame's bytes.
func packed[T ~[]byte](c *coder, b *T, size, limit int) {
	n := c.count(uint64(len(*b)/size), uint64(limit))
	if c.out != nil {
		c.out = append(c.out, *b...)
	} else {
		*b = c.in.take(n * uint64(size))
	}
}

// list is up to limit items of any layout.
func list[T any](c *coder, items *[]T, limit int, item func(*coder, *T)) {
	n := int(c.count(uint64(len(*items)), uint64(limit)))
	if c.out == nil {
		clear(*items) // what lay behind a shorter list would keep its packet alive
		*items = (*items)[:0]
	}
	for i := 0; i < n && c.in.err == nil; i++ {
		if c.out == nil {
			*items = append(*items, *new(T))
		}
		item(c, &(*items)[i])
	}
}
