package crdt

import (
	"cmp"
	"maps"
	"slices"

	"github.com/fxamacker/cbor/v2"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Map is an observed-remove map from texts to values: a put or a removal takes away the puts of its key that its author saw,
// and one that it did not see survives. Of several that do, the greatest (clock, operation id, mutation index) is shown.
// A removal counts whenever it comes.
type Map struct {
	puts   []put
	at     Table               // of puts, by what made them
	last   map[string]uint32   // the number of each key's last put
	early  map[entryDot]uint32 // effective removals of puts that did not come yet, if ever
	writes uint32              // effective ones
}

// put is an entry, 24 bytes. Those of one key are linked from the last that came to the first.
type put struct {
	op       *op.Operation
	next     uint32 // its number plus one
	removals uint32 // effective ones that name it
	index    uint8
	void     bool
}

func (p *put) mutation() *op.Mutation { return &p.op.Mutations[p.index] }

type entryDot struct {
	key string
	dot op.Dot
}

// Apply takes a put or a removal.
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
		if p := m.find(op.DotOf(w.Op.ID, w.Index)); p != nil { // else it was void when it came
			p.void = false
			return
		}
	}
	n := uint32(len(m.puts))
	p := put{op: w.Op, index: w.Index}
	if len(m.early) > 0 {
		d := entryDot{x.Key, op.DotOf(w.Op.ID, w.Index)}
		p.removals = m.early[d]
		delete(m.early, d)
	}
	if before, ok := m.last[x.Key]; ok {
		p.next = before + 1
	} else if m.last == nil {
		m.last = map[string]uint32{}
	}
	m.last[x.Key] = n
	m.puts = append(m.puts, p)
	m.at.Add(p.hash(), func(i uint32) uint64 { return m.puts[i].hash() })
}

// Void takes a put or a removal back.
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

// remove counts removals of the puts that a mutation names, or counts them back by -1 modulo 2³².
func (m *Map) remove(x *op.Mutation, by uint32) {
	for _, d := range x.Dots {
		if p := m.find(d); p != nil {
			if p.mutation().Key == x.Key {
				p.removals += by
			}
			continue
		}
		if m.early == nil {
			m.early = map[entryDot]uint32{}
		}
		e := entryDot{x.Key, d}
		if m.early[e] += by; m.early[e] == 0 {
			delete(m.early, e)
		}
	}
}

func (p *put) hash() uint64 { return Hash(&p.op.ID) + uint64(p.index) }

// find is what a dot names; nil if it is not here.
func (m *Map) find(d op.Dot) *put {
	id := d.Op()
	if i, ok := m.at.Find(Hash(&id)+uint64(d.Index()), func(i uint32) bool { return m.puts[i].op.ID == id && m.puts[i].index == d.Index() }); ok {
		return &m.puts[i]
	}
	return nil
}

// newest is the last put that came of a key; nil if there is none.
func (m *Map) newest(key string) *put {
	if i, ok := m.last[key]; ok {
		return &m.puts[i]
	}
	return nil
}

func (m *Map) after(p *put) *put {
	if p.next == 0 {
		return nil
	}
	return &m.puts[p.next-1]
}

// shown is the put that counts among those from p on; nil if there is none.
func (m *Map) shown(p *put) (best *put) {
	for ; p != nil; p = m.after(p) {
		if p.removals == 0 && !p.void && (best == nil || (mark{best.op, best.index}).compare(mark{p.op, p.index}) < 0) {
			best = p
		}
	}
	return best
}

// Get is the value of a key; false if it has none.
func (m *Map) Get(key string) (cbor.RawMessage, bool) {
	if p := m.shown(m.newest(key)); p != nil {
		return p.mutation().Value, true
	}
	return nil, false
}

// Dots are the puts that hold a key in the map, ascending: what a put or a removal of it must name.
func (m *Map) Dots(key string) []op.Dot {
	var dots []op.Dot
	for p := m.newest(key); p != nil; p = m.after(p) {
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

// Entries are the keys that have a value, in canonical order.
func (m *Map) Entries() []Entry {
	var all []Entry
	for _, key := range slices.SortedFunc(maps.Keys(m.last), func(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) }) {
		if value, ok := m.Get(key); ok {
			all = append(all, Entry{key, value})
		}
	}
	return all
}

// Present tells whether anything effective was put or removed: an emptied map is present.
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
