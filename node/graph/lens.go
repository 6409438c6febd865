package graph

import (
	"fmt"
	"iter"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/internal/lens"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// ReadThrough makes an empty graph show its registers through the lenses of a schema: in views, queries, indexes and the
// canonical state. It is for the node's own packages, like StoredForm.
func (g *Graph) ReadThrough(lenses lens.Set, order lens.Precedes) { g.lenses, g.order = lenses, order }

// ReadAs sets the schema whose views are rendered from the graph.
func (g *Graph) ReadAs(schema uint64) { g.schema = schema }

// Schema returns what ReadAs has set, or 0.
func (g *Graph) Schema() uint64 { return g.schema }

// Writers returns the effective operations that have written a register with a lens, the last writer first. It may return
// none if only the element's creation has.
func (g *Graph) Writers(e op.Element, prop string) iter.Seq[*op.Operation] {
	return func(yield func(*op.Operation) bool) {
		r, ok := g.value(e, prop, op.Register).(*lensedRegister)
		if !ok {
			return
		}
		for _, w := range slices.Backward(r.writes) {
			if !yield(w.Op) {
				return
			}
		}
	}
}

// StoredForm returns a draft with the values that it writes through lenses converted to their stored form. The result
// also depends on the writes whose merged value it replaces.
func (g *Graph) StoredForm(d op.Draft) (op.Draft, error) {
	for i, m := range d.Mutations {
		if m.Code != op.Register || !g.lenses.Covers(m.Prop) {
			continue
		}
		l := g.lensFor(&m.Element, m.Prop)
		if own := int(m.Element.Index()); m.Element.Op().IsZero() && own < i {
			l = g.lenses.Find(d.Mutations[own].Type, m.Prop)
		}
		if l == nil {
			continue
		}
		if r, ok := g.value(m.Element, m.Prop, op.Register).(*lensedRegister); ok {
			d.About = slices.Concat(d.About, r.history().Sources())
		}
		if l.Put != nil {
			stored, err := l.Put(m.Value)
			if err != nil {
				return d, fmt.Errorf("%s of a %s: %w", m.Prop, l.Type, err)
			}
			d.Mutations = slices.Clone(d.Mutations)
			d.Mutations[i].Value = stored
		}
	}
	return d, nil
}

// lensFor returns the lens for a property of a visible element, or nil.
func (g *Graph) lensFor(id *op.Element, prop string) *lens.Lens {
	e, ok := g.find(id)
	if !ok || g.made(e) == nil {
		return nil
	}
	return g.lenses.Find(g.typeOf(e), prop)
}

// needsLens reports whether a mutation writes a register that a lens may change. If sole is set, no other operation
// writes it. The element's type is left out, because a write may arrive before the element's creation.
func (g *Graph) needsLens(m *op.Mutation, sole bool) bool {
	return m.Code == op.Register && g.lenses.Covers(m.Prop) && (!sole || g.lenses.Converts(m.Prop))
}

// register is a crdt.Register or a lensedRegister.
type register interface {
	Value() (cbor.RawMessage, bool)
}

// lensedRegister is a register that keeps its writes in order, and applies its lens when it is read.
type lensedRegister struct {
	graph  *Graph
	writes []lens.Write    // the effective ones, ascending
	shown  cbor.RawMessage // nil until it is read after a change
}

func (r *lensedRegister) Apply(w crdt.Write) {
	x := lens.Write{Op: w.Op, Index: w.Index, Time: w.Time}
	at, _ := slices.BinarySearchFunc(r.writes, x, lens.Write.Compare)
	r.writes, r.shown = slices.Insert(r.writes, at, x), nil
}

func (r *lensedRegister) Void(w crdt.Write) {
	at := slices.IndexFunc(r.writes, func(x lens.Write) bool { return x.Op.ID == w.Op.ID && x.Index == w.Index })
	if at >= 0 {
		r.writes, r.shown = slices.Delete(r.writes, at, at+1), nil
	}
}

func (r *lensedRegister) Present() bool { return len(r.writes) > 0 }

func (r *lensedRegister) AppendCBOR(dst []byte) []byte {
	value, _ := r.Value()
	return append(dst, value...)
}

// Value returns the value to show, or false if there is none. The element must be visible.
func (r *lensedRegister) Value() (cbor.RawMessage, bool) {
	if r.shown == nil && r.Present() {
		m := r.last()
		if r.shown = m.Value; len(r.writes) > 1 || r.graph.needsLens(m, true) {
			if l := r.graph.lensFor(&m.Element, m.Prop); l != nil {
				r.shown = l.Get(r.history())
			}
		}
	}
	return r.shown, r.Present()
}

func (r *lensedRegister) last() *op.Mutation {
	w := r.writes[len(r.writes)-1]
	return &w.Op.Mutations[w.Index]
}

func (r *lensedRegister) history() lens.History {
	return lens.NewHistory(r.last().Element, r.writes, r.graph.order)
}
