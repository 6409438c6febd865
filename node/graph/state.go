package graph

import (
	"bytes"
	"encoding/binary"
	"iter"
	"slices"
	"sort"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// State is the canonical state: core-deterministic CBOR of an array, ascending by element id, with one entry
// [id, type, from, to, deleted, props, meta] for each visible element. It must not be altered.
func (g *Graph) State() []byte { return g.Inspect()[1:] }

// Inspect is the answer to step.InspectState. What did not change since it was last asked for is copied, not encoded
// again; where nothing did, the same bytes are returned. They must not be altered.
func (g *Graph) Inspect() []byte {
	old, changed := g.state, g.outdated.all()
	if old.bytes == nil {
		changed = g.elements()
	}
	fresh := g.byID(changed)
	if len(fresh) == 0 && old.bytes != nil {
		return old.bytes
	}
	next := encoding{make([]byte, 0, len(old.bytes)+elementBytes*(1+len(fresh))), make([]byte, 0, 4*g.visible)}
	next.bytes = crdt.AppendHead(append(next.bytes, step.InspectLayout), crdt.MajorArray, uint64(g.visible))
	done := 0 // of the old elements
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
	if !g.secret {
		next = encoding{op.Intern(next.bytes), op.Intern(next.starts)}
	}
	g.state, g.outdated = next, numbers{}
	return g.state.bytes
}

// Conceal keeps the state from what the nodes of one process share: it is made of what was sealed.
func (g *Graph) Conceal() { g.secret = true }

// elementBytes is about what an element takes in the state, or in the index.
const elementBytes = 128

// encoding is an answer of Inspect, and where its elements start, in 4 bytes each. Both follow from the state alone, so that replicas
// that agree share them.
type encoding struct{ bytes, starts []byte }

func (c encoding) len() int { return len(c.starts) / 4 }

// start is where an element starts, or the last one ends.
func (c encoding) start(i int) int {
	if i == c.len() {
		return len(c.bytes)
	}
	return int(binary.LittleEndian.Uint32(c.starts[4*i:]))
}

// id follows the head of an element's array, and its own.
func (c encoding) id(i int) []byte {
	return c.bytes[c.start(i)+1+len(majorBytes33):][:len(op.Element{})]
}

// copy appends elements of another encoding.
func (c *encoding) copy(old encoding, from, to int) {
	shift := len(c.bytes) - old.start(from)
	for i := from; i < to; i++ {
		c.starts = binary.LittleEndian.AppendUint32(c.starts, uint32(old.start(i)+shift))
	}
	c.bytes = append(c.bytes, old.bytes[old.start(from):old.start(to)]...)
}

// named is an element with its id.
type named struct {
	id      *op.Element
	element uint32
}

// byID lists elements, ascending by id.
func (g *Graph) byID(elements iter.Seq[uint32]) (list []named) {
	for e := range elements {
		list = append(list, named{g.id(e), e})
	}
	slices.SortFunc(list, func(a, b named) int { return bytes.Compare(a.id[:], b.id[:]) })
	return list
}

func (g *Graph) appendElement(b []byte, e uint32) []byte {
	const no, yes, emptyMap = 0xf4, 0xf5, 0xa0
	x := g.body(e)
	o, made := g.origin(e)
	from, to := x.endpoints(made)
	b = appendID(crdt.AppendHead(b, crdt.MajorArray, 7), &made.Element)
	b = appendText(b, made.Type)
	b = appendID(appendID(b, from), to)
	if !x.live() {
		return append(b, yes, emptyMap, emptyMap)
	}
	b = append(b, no)
	if m, few := x.only(o, made); few && m == nil {
		return append(b, emptyMap, emptyMap)
	} else if few && m.Code == op.Register { // as of most messages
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
		same, present := types(rest)
		if rest = rest[same:]; present > 0 {
			n++
		}
	}
	b = crdt.AppendHead(b, crdt.MajorMap, n)
	for rest := props; len(rest) > 0; {
		same, present := types(rest)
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

// only is the one mutation that writes to a plain element, or nil where none does; few is false of any other element.
func (x *body) only(o *op.Operation, made *op.Mutation) (m *op.Mutation, few bool) {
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

// types counts the values of the first property of a list, and those of them that are present.
func types(props []property) (n int, present uint64) {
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
