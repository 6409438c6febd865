package graph

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"iter"
	"slices"
	"sort"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// State returns the canonical state: core-deterministic CBOR of an array with one entry [id, type, from, to, deleted,
// props, meta] per visible element, ascending by id. It must not be modified.
func (g *Graph) State() []byte { return g.Inspect()[1:] }

// Inspect returns the result of step.InspectState, which must not be modified. Elements that have not changed since the
// last call are copied rather than encoded again, and if none has changed the same bytes are returned.
func (g *Graph) Inspect() []byte { return g.InspectUsing(new([]byte)) }

// InspectUsing is like Inspect, but builds the result in a scratch buffer, which it may grow and does not keep. A
// concealed graph leaves the buffer alone.
func (g *Graph) InspectUsing(scratch *[]byte) []byte {
	if g.secret {
		scratch = new([]byte)
	}
	old, changed, count := g.state, g.outdated.all(), g.outdated.count()
	if old.bytes == nil {
		changed, count = g.elements(), g.visible
	}
	fresh := g.byID(changed, count)
	if len(fresh) == 0 && old.bytes != nil {
		return old.bytes
	}
	next := encoding{slices.Grow((*scratch)[:0], len(old.bytes)+elementBytes*(1+len(fresh))), make([]byte, 0, 4*g.visible)}
	next.bytes = crdt.AppendHead(append(next.bytes, step.InspectLayout), crdt.MajorArray, uint64(g.visible))
	done := 0 // old elements consumed
	for _, x := range fresh {
		n, was := sort.Find(old.len()-done, func(i int) int { return bytes.Compare(x.id[:], old.id(done+i)) })
		next.copy(old, done, done+n)
		if done += n; was {
			done++
		}
		if e := x.element; g.made(e) != nil {
			next.starts = binary.LittleEndian.AppendUint32(next.starts, uint32(len(next.bytes)))
			next.bytes = g.appendElement(next.bytes, e)
		}
	}
	next.copy(old, done, old.len())
	*scratch = next.bytes
	if !g.secret {
		next = encoding{op.Intern(next.bytes), op.Intern(next.starts)}
	}
	g.state, g.outdated = next, bitset{}
	return g.state.bytes
}

// Conceal stops the graph from interning its state, which all nodes of a process share. Use it for decrypted content.
func (g *Graph) Conceal() { g.secret = true }

// elementBytes estimates the size of an element in the encoded state or index.
const elementBytes = 128

// encoding is a result of Inspect, with the 4-byte offset of each element. Both depend only on the state, so converged
// replicas share them.
type encoding struct{ bytes, starts []byte }

func (c encoding) len() int { return len(c.starts) / 4 }

// start returns the offset of element i, or the total length if i is the number of elements.
func (c encoding) start(i int) int {
	if i == c.len() {
		return len(c.bytes)
	}
	return int(binary.LittleEndian.Uint32(c.starts[4*i:]))
}

// id returns the id of element i, which follows the CBOR heads of its array and of the id itself.
func (c encoding) id(i int) []byte {
	return c.bytes[c.start(i)+1+len(majorBytes33):][:len(op.Element{})]
}

// copy appends a range of elements from another encoding.
func (c *encoding) copy(old encoding, from, to int) {
	shift := len(c.bytes) - old.start(from)
	for i := from; i < to; i++ {
		c.starts = binary.LittleEndian.AppendUint32(c.starts, uint32(old.start(i)+shift))
	}
	c.bytes = append(c.bytes, old.bytes[old.start(from):old.start(to)]...)
}

// elementRef is an element's number with its id.
type elementRef struct {
	id      *op.Element
	element uint32
	prefix  uint32 // of the id, so that sorting rarely reads the operation that holds it
}

// byID returns the elements sorted by id. count estimates their number.
func (g *Graph) byID(elements iter.Seq[uint32], count int) []elementRef {
	list := make([]elementRef, 0, count)
	for e := range elements {
		id := g.id(e)
		list = append(list, elementRef{id, e, binary.BigEndian.Uint32(id[:])})
	}
	slices.SortFunc(list, func(a, b elementRef) int {
		if a.prefix != b.prefix {
			return cmp.Compare(a.prefix, b.prefix)
		}
		return bytes.Compare(a.id[:], b.id[:])
	})
	return list
}

func (g *Graph) appendElement(b []byte, e uint32) []byte {
	const no, yes, emptyMap = 0xf4, 0xf5, 0xa0
	x := g.stateOf(e)
	o, made := g.origin(e)
	from, to := x.endpoints(made)
	b = appendID(crdt.AppendHead(b, crdt.MajorArray, 7), &made.Element)
	b = appendText(b, made.Type)
	b = appendID(appendID(b, from), to)
	if !x.live() {
		return append(b, yes, emptyMap, emptyMap)
	}
	b = append(b, no)
	if m, simple := x.soleWrite(o, made); simple && m == nil {
		return append(b, emptyMap, emptyMap)
	} else if simple && m.Code == op.Register && !g.lenses.Converts(m.Prop) { // fast path for most messages
		b = crdt.AppendHead(appendText(crdt.AppendHead(b, crdt.MajorMap, 1), m.Prop), crdt.MajorMap, 1)
		return append(append(appendText(b, g.types[g.kinds[op.Register]].Name), m.Value...), emptyMap)
	}
	props := g.props(e)
	meta := slices.IndexFunc(props, func(p property) bool { return p.kind == metadata })
	if meta < 0 {
		meta = len(props)
	}
	props, entries := props[:meta], props[meta:]
	n := uint64(0)
	for rest := props; len(rest) > 0; {
		same, present := countValues(rest)
		if rest = rest[same:]; present > 0 {
			n++
		}
	}
	b = crdt.AppendHead(b, crdt.MajorMap, n)
	for rest := props; len(rest) > 0; {
		same, present := countValues(rest)
		if present > 0 {
			b = crdt.AppendHead(appendText(b, g.names[rest[0].name]), crdt.MajorMap, present)
			for _, p := range rest[:same] {
				if p.value.Present() {
					b = p.value.AppendCBOR(appendText(b, g.types[p.kind].Name))
				}
			}
		}
		rest = rest[same:]
	}
	n = 0
	for _, p := range entries {
		if p.value.Present() {
			n++
		}
	}
	b = crdt.AppendHead(b, crdt.MajorMap, n)
	for _, p := range entries {
		if p.value.Present() {
			b = p.value.AppendCBOR(appendText(b, g.names[p.name]))
		}
	}
	return b
}

// soleWrite returns the only mutation that writes to an implicit element, or nil if there is none. simple is false if
// there are several, or if the element is materialized.
func (x *elementState) soleWrite(o *op.Operation, made *op.Mutation) (m *op.Mutation, simple bool) {
	if x != nil {
		return nil, false
	}
	all := o.Mutations
	for i := int(made.Index) + 1; i < len(all); i++ {
		if all[i].Code > op.CreateRelation && all[i].Element == made.Element {
			if m != nil {
				return nil, false
			}
			m = &all[i]
		}
	}
	return m, true
}

// countValues returns the number of values that share the first property's name, and how many of them are present.
func countValues(props []property) (n int, present uint64) {
	for n < len(props) && props[n].name == props[0].name {
		if props[n].value.Present() {
			present++
		}
		n++
	}
	return n, present
}

const majorBytes33 = "\x58\x21"

func appendID(b []byte, id *op.Element) []byte {
	const null = 0xf6
	if id == nil {
		return append(b, null)
	}
	return append(append(b, majorBytes33...), id[:]...)
}

func appendText(b []byte, s string) []byte {
	return append(crdt.AppendHead(b, crdt.MajorText, uint64(len(s))), s...)
}
