package crdt

import (
	"cmp"
	"maps"
	"slices"

	"github.com/fxamacker/cbor/v2"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Map is an observed-remove map from strings to values. A put or a removal supersedes the puts of its key that its
// author had seen, and concurrent puts survive. Among surviving puts, the greatest (time, clock, operation id,
// mutation index) wins. A removal may arrive before the put that it removes.
type Map struct {
	puts          []put
	index         Table               // of puts, by dot
	last          map[string]uint32   // index of each key's most recently applied put
	earlyRemovals map[entryDot]uint32 // effective removals of puts that have not arrived
	writes        uint32              // number of effective writes
}

// put is one write to a key, in 32 bytes. The puts of a key form a linked list, most recently applied first.
type put struct {
	op       *op.Operation
	time     int64
	next     uint32 // index of the next put, plus one
	removals uint32 // number of effective writes that remove it
	index    uint8
	void     bool
}

func (p *put) mutation() *op.Mutation { return &p.op.Mutations[p.index] }

func (p *put) stamped() stamped { return stamped{writeRef{p.op, p.index}, p.time} }

type entryDot struct {
	key string
	dot op.Dot
}

// Apply applies a put or a removal.
func (m *Map) Apply(w Write) {
	if w.Void {
		return
	}
	m.writes++
	x := w.Mutation()
	if m.remove(x, 1); x.Code == op.MapRemove {
		return
	}
	if w.Again {
		if p := m.find(op.DotOf(w.Op.ID, w.Index)); p != nil { // not found if it was already invalidated on arrival
			p.void, p.time = false, w.Time
			return
		}
	}
	n := uint32(len(m.puts))
	p := put{op: w.Op, time: w.Time, index: w.Index}
	if len(m.earlyRemovals) > 0 {
		d := entryDot{x.Key, op.DotOf(w.Op.ID, w.Index)}
		p.removals = m.earlyRemovals[d]
		delete(m.earlyRemovals, d)
	}
	if before, ok := m.last[x.Key]; ok {
		p.next = before + 1
	} else if m.last == nil {
		m.last = map[string]uint32{}
	}
	m.last[x.Key] = n
	m.puts = append(m.puts, p)
	m.index.Add(p.hash(), func(i uint32) uint64 { return m.puts[i].hash() })
}

// Void undoes a put or a removal.
func (m *Map) Void(w Write) {
	m.writes--
	x := w.Mutation()
	if m.remove(x, ^uint32(0)); x.Code == op.MapRemove {
		return
	}
	if p := m.find(op.DotOf(w.Op.ID, w.Index)); p != nil {
		p.void = true
	}
}

// remove adds by to the removal count of the puts that a mutation lists. To undo, by is -1 modulo 2³².
func (m *Map) remove(x *op.Mutation, by uint32) {
	for _, d := range x.Dots {
		if p := m.find(d); p != nil {
			if p.mutation().Key == x.Key {
				p.removals += by
			}
			continue
		}
		if m.earlyRemovals == nil {
			m.earlyRemovals = map[entryDot]uint32{}
		}
		e := entryDot{x.Key, d}
		if m.earlyRemovals[e] += by; m.earlyRemovals[e] == 0 {
			delete(m.earlyRemovals, e)
		}
	}
}

func (p *put) hash() uint64 { return Hash(&p.op.ID) + uint64(p.index) }

// find returns the put with a dot, or nil if it has not arrived.
func (m *Map) find(d op.Dot) *put {
	id := d.Op()
	if i, ok := m.index.Find(Hash(&id)+uint64(d.Index()), func(i uint32) bool { return m.puts[i].op.ID == id && m.puts[i].index == d.Index() }); ok {
		return &m.puts[i]
	}
	return nil
}

// newest returns the most recently applied put of a key, or nil.
func (m *Map) newest(key string) *put {
	if i, ok := m.last[key]; ok {
		return &m.puts[i]
	}
	return nil
}

func (m *Map) older(p *put) *put {
	if p.next == 0 {
		return nil
	}
	return &m.puts[p.next-1]
}

// winner returns the winning put in the list that begins at p, or nil.
func (m *Map) winner(p *put) (best *put) {
	for ; p != nil; p = m.older(p) {
		if p.removals == 0 && !p.void && (best == nil || best.stamped().compare(p.stamped()) < 0) {
			best = p
		}
	}
	return best
}

// Get returns the value of a key, or false if it has none.
func (m *Map) Get(key string) (cbor.RawMessage, bool) {
	if p := m.winner(m.newest(key)); p != nil {
		return p.mutation().Value, true
	}
	return nil, false
}

// Dots returns the surviving puts of a key, ascending. A put or a removal of the key must list them.
func (m *Map) Dots(key string) []op.Dot {
	var dots []op.Dot
	for p := m.newest(key); p != nil; p = m.older(p) {
		if p.removals == 0 && !p.void {
			dots = append(dots, op.DotOf(p.op.ID, p.index))
		}
	}
	slices.SortFunc(dots, op.Dot.Compare)
	return dots
}

// Entry is a key with its value.
type Entry struct {
	Key   string
	Value cbor.RawMessage
}

// Entries returns the keys that have a value, in canonical order.
func (m *Map) Entries() []Entry {
	var all []Entry
	for _, key := range slices.SortedFunc(maps.Keys(m.last), func(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) }) {
		if value, ok := m.Get(key); ok {
			all = append(all, Entry{key, value})
		}
	}
	return all
}

// Present reports whether there is any effective put or removal. An emptied map is present.
func (m *Map) Present() bool { return m.writes > 0 }

// AppendCBOR appends the map.
func (m *Map) AppendCBOR(dst []byte) []byte {
	all := m.Entries()
	dst = AppendHead(dst, MajorMap, uint64(len(all)))
	for _, e := range all {
		dst = append(append(AppendHead(dst, MajorText, uint64(len(e.Key))), e.Key...), e.Value...)
	}
	return dst
}

func randomMap(v Value, draw func(int) int) op.Mutation {
	m := op.Mutation{Code: op.MapPut, Key: []string{"", "a", "b", "aa"}[draw(4)], Value: randomValue(draw)}
	if m.Dots = v.(*Map).Dots(m.Key); draw(3) == 0 {
		m.Code, m.Value = op.MapRemove, nil
	}
	return m
}
