package graph

import (
	"bytes"
	"slices"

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
	if !g.stale && g.state != nil {
		return g.state
	}
	before := len(g.sorted)
	g.sort()
	more := elementBytes * (len(g.sorted) - before)
	old := g.state
	b := append(make([]byte, 0, len(old)+len(old)/8+64+more), step.InspectLayout)
	b = crdt.AppendHead(b, crdt.MajorArray, uint64(g.visible))
	for i := 0; i < len(g.sorted); i++ {
		p := &g.sorted[i]
		if e := p.element; g.outdated.has(e) {
			g.outdated.remove(e)
			from := len(b)
			if g.made(e) != nil {
				b = g.appendElement(b, e)
			}
			*p = part{e, uint32(from), uint32(len(b) - from)}
			continue
		}
		if p.length == 0 {
			continue
		}
		// Neighbours that did not change are copied together.
		from, end := p.offset, p.offset
		shift := uint32(len(b)) - from
		for ; i < len(g.sorted) && !g.outdated.has(g.sorted[i].element); i++ {
			p := &g.sorted[i]
			end += p.length
			p.offset += shift
		}
		i--
		b = append(b, old[from:end]...)
	}
	g.state, g.stale = op.Intern(b), false
	return g.state
}

// elementBytes is about what an element takes in the state, or in the index.
const elementBytes = 128

// part is where an element stands in the state as last asked for.
type part struct{ element, offset, length uint32 }

// added remembers a new element for the next sort.
func (g *Graph) added(e uint32) {
	if g.sorted != nil {
		g.fresh = append(g.fresh, part{element: e})
	}
}

// sort takes the elements made since into the sorted ones.
func (g *Graph) sort() {
	if g.sorted == nil {
		g.sorted = []part{}
		for e := range g.elements() {
			g.added(e)
			g.outdated.add(e)
		}
	}
	fresh := g.fresh
	i, k := len(g.sorted), len(fresh)
	byID := func(a, b part) int { return bytes.Compare(g.id(a.element)[:], g.id(b.element)[:]) }
	slices.SortFunc(fresh, byID)
	merged := slices.Grow(g.sorted, k)
	for merged = merged[:i+k]; k > 0; {
		if i > 0 && byID(merged[i-1], fresh[k-1]) > 0 {
			i--
			merged[i+k] = merged[i]
		} else {
			k--
			merged[i+k] = fresh[k]
		}
	}
	g.sorted, g.fresh = merged, nil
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
