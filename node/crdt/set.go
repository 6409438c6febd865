package crdt

import (
	"bytes"
	"slices"

	"github.com/fxamacker/cbor/v2"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Set is an observed-remove set (Shapiro et al., "A comprehensive study of CRDTs", 2011, §3.3.5). An addition is
// identified by its dot, a removal lists the dots that its author had seen, and concurrent additions survive. A removal
// may arrive before the addition that it removes.
type Set struct {
	adds          []addition        // ascending by dot
	earlyRemovals map[op.Dot]uint32 // effective removals of dots that have not arrived
	writes        uint32            // number of effective writes
}

type addition struct {
	writeRef
	removals uint32 // number of effective writes that remove it
}

func (a addition) compare(d op.Dot) int {
	if c := bytes.Compare(a.op.ID[:], d[:32]); c != 0 {
		return c
	}
	return int(a.index) - int(d[32])
}

func (s *Set) find(d op.Dot) (int, bool) {
	return slices.BinarySearchFunc(s.adds, d, addition.compare)
}

// Apply applies an addition or a removal.
func (s *Set) Apply(w Write) {
	if w.Void {
		return
	}
	s.writes++
	m := w.Mutation()
	if s.remove(m.Dots, 1); m.Code == op.SetRemove {
		return
	}
	d := op.DotOf(w.Op.ID, w.Index)
	at, _ := s.find(d)
	s.adds = slices.Insert(s.adds, at, addition{writeRef{w.Op, w.Index}, s.earlyRemovals[d]})
	delete(s.earlyRemovals, d)
}

// Void undoes an addition or a removal.
func (s *Set) Void(w Write) {
	s.writes--
	m := w.Mutation()
	if s.remove(m.Dots, ^uint32(0)); m.Code == op.SetRemove {
		return
	}
	d := op.DotOf(w.Op.ID, w.Index)
	if at, ok := s.find(d); ok {
		if n := s.adds[at].removals; n > 0 {
			s.addEarly(d, n)
		}
		s.adds = slices.Delete(s.adds, at, at+1)
	}
}

// remove adds by to the removal count of the dots. To undo, by is -1 modulo 2³².
func (s *Set) remove(dots []op.Dot, by uint32) {
	for _, d := range dots {
		if at, ok := s.find(d); ok {
			s.adds[at].removals += by
		} else {
			s.addEarly(d, by)
		}
	}
}

func (s *Set) addEarly(d op.Dot, by uint32) {
	if s.earlyRemovals == nil {
		s.earlyRemovals = map[op.Dot]uint32{}
	}
	if s.earlyRemovals[d] += by; s.earlyRemovals[d] == 0 {
		delete(s.earlyRemovals, d)
	}
}

// Values returns the distinct values in the set, in bytewise order of their encoding.
func (s *Set) Values() []cbor.RawMessage {
	var values []cbor.RawMessage
	for _, a := range s.adds {
		if a.removals == 0 {
			values = append(values, a.mutation().Value)
		}
	}
	slices.SortFunc(values, func(a, b cbor.RawMessage) int { return bytes.Compare(a, b) })
	return slices.CompactFunc(values, func(a, b cbor.RawMessage) bool { return bytes.Equal(a, b) })
}

// Dots returns the surviving additions of a value, or of all values if it is nil, ascending. A removal must list them.
func (s *Set) Dots(value cbor.RawMessage) []op.Dot {
	var dots []op.Dot
	for _, a := range s.adds {
		if a.removals == 0 && (value == nil || bytes.Equal(a.mutation().Value, value)) {
			dots = append(dots, op.DotOf(a.op.ID, a.index))
		}
	}
	return dots
}

// Adders calls f for each surviving addition, ascending by dot, until f returns false.
func (s *Set) Adders(f func(o *op.Operation, value cbor.RawMessage) bool) {
	for _, a := range s.adds {
		if a.removals == 0 && !f(a.op, a.mutation().Value) {
			return
		}
	}
}

// Present reports whether there is any effective addition or removal. An emptied set is present.
func (s *Set) Present() bool { return s.writes > 0 }

// AppendCBOR appends the array of values.
func (s *Set) AppendCBOR(dst []byte) []byte {
	values := s.Values()
	dst = AppendHead(dst, MajorArray, uint64(len(values)))
	for _, v := range values {
		dst = append(dst, v...)
	}
	return dst
}

func randomSet(v Value, draw func(int) int) op.Mutation {
	s := v.(*Set)
	if values := s.Values(); len(values) > 0 && draw(2) == 0 {
		value := values[draw(len(values))]
		return op.Mutation{Code: op.SetRemove, Value: value, Dots: s.Dots(value)}
	}
	return op.Mutation{Code: op.SetAdd, Value: randomValue(draw)}
}
