package graph

import (
	"cmp"
	"maps"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// deletions holds the effective deletions and restorations of one element. A deletion stands unless a restoration lists it, and
// elementState.deletes is the number of those that stand, plus 1 if it is retracted.
type deletions struct {
	made         []crdt.Write
	cancelled    map[op.Dot]int // how many restorations list a deletion, which may not have arrived
	restorations []*op.Operation
	retracted    bool // see derivations
}

func dotOf(w crdt.Write) op.Dot { return op.DotOf(w.Op.ID, w.Index) }

func (d *deletions) isCancelled(w crdt.Write) bool { return d.cancelled[dotOf(w)] > 0 }

// changesLiveness reports whether a write is a deletion or a restoration.
func changesLiveness(w crdt.Write) bool {
	m := w.Mutation()
	return m.Code == op.Delete || m.Restores(w.Op.Kind)
}

// countDeletion gives a deletion or a restoration of a materialized element its effect if sign is +1, and takes that away if
// sign is -1.
func (g *Graph) countDeletion(e uint32, w crdt.Write, sign int) {
	d, x := g.deletionsOf(e), g.stateOf(e)
	wasDeleted := x.deletes > 0
	switch {
	case w.Mutation().Code != op.Delete:
		x.deletes = d.restore(w, sign)
	case sign > 0:
		d.made = append(d.made, w)
	default:
		d.made = slices.DeleteFunc(d.made, func(other crdt.Write) bool { return dotOf(other) == dotOf(w) })
	}
	if w.Mutation().Code == op.Delete && !d.isCancelled(w) {
		x.deletes = uint32(int(x.deletes) + sign)
	}
	switch {
	case x.deletes > 0:
		g.deleted = append(g.deleted, x.id)
	case wasDeleted && sign > 0: // indexes of operations take a deletion for the end of an element
		g.revised = append(g.revised, g.number(w.Op))
	}
	g.reindex(e)
}

func (g *Graph) deletionsOf(e uint32) *deletions {
	if g.deletions == nil {
		g.deletions = map[uint32]*deletions{}
	}
	if g.deletions[e] == nil {
		g.deletions[e] = new(deletions)
	}
	return g.deletions[e]
}

// restore counts a restoration of some deletions, and returns how many deletions stand.
func (d *deletions) restore(restoration crdt.Write, sign int) (standing uint32) {
	if sign > 0 {
		d.restorations = append(d.restorations, restoration.Op)
	} else {
		d.restorations = slices.DeleteFunc(d.restorations, func(o *op.Operation) bool { return o.ID == restoration.Op.ID })
	}
	if d.cancelled == nil {
		d.cancelled = map[op.Dot]int{}
	}
	for _, dot := range restoration.Mutation().Dots {
		d.cancelled[dot] += sign
	}
	for _, w := range d.made {
		if !d.isCancelled(w) {
			standing++
		}
	}
	if d.retracted {
		standing++
	}
	return standing
}

// standing returns the deletions of an element that no restoration lists, ascending by (clock, id).
func (g *Graph) standing(id op.Element) []crdt.Write {
	e, found := g.find(&id)
	if !found || g.deletions[e] == nil {
		return nil
	}
	d := g.deletions[e]
	all := slices.DeleteFunc(slices.Clone(d.made), d.isCancelled)
	return sortedByClock(all)
}

func sortedByClock(all []crdt.Write) []crdt.Write {
	slices.SortFunc(all, func(a, b crdt.Write) int {
		return cmp.Or(cmp.Compare(a.Op.Clock, b.Op.Clock), dotOf(a).Compare(dotOf(b)))
	})
	return all
}

// Deletions returns the operations whose deletions of an element stand, and those that retract it, ascending by (clock, id).
func (g *Graph) Deletions(id op.Element) (all []*op.Operation) {
	for _, w := range sortedByClock(append(g.standing(id), g.retractionsOf(id)...)) {
		all = append(all, w.Op)
	}
	return all
}

// Restorations returns the effective operations that restore an element, in an order that is specific to this node. The caller
// must not modify the result.
func (g *Graph) Restorations(id op.Element) []*op.Operation {
	e, found := g.find(&id)
	if !found || g.deletions[e] == nil {
		return nil
	}
	return g.deletions[e].restorations
}

// Restoration returns the mutation that cancels those deletions, or as many as fit in an operation.
func (g *Graph) Restoration(id op.Element) op.Mutation {
	var dots []op.Dot
	for _, w := range g.standing(id) {
		dots = append(dots, dotOf(w))
	}
	slices.SortFunc(dots, op.Dot.Compare)
	return op.Restoration(id, dots[:min(len(dots), maxObserved)])
}

// DeletedVertices returns the visible vertices that are deleted, in creation order.
func (g *Graph) DeletedVertices() []op.Element {
	all := slices.DeleteFunc(slices.Sorted(maps.Keys(g.deletions)), func(e uint32) bool {
		if g.made(e) == nil || g.live(e) {
			return true
		}
		_, made := g.origin(e)
		return made.Code != op.CreateNode
	})
	slices.SortFunc(all, g.compareCreation)
	return g.ids(all)
}

// RegisterIfRestored is Register for an element that may be deleted.
func (g *Graph) RegisterIfRestored(id op.Element, prop string) (cbor.RawMessage, bool) {
	e, found := g.find(&id)
	if !found || g.made(e) == nil {
		return nil, false
	}
	v := g.written(e, prop, op.Register)
	if v == nil {
		return nil, false
	}
	return v.(register).Value()
}

// RegisterWrites returns the effective writes to a register as they are stored, the winner last. The element may be deleted.
func (g *Graph) RegisterWrites(id op.Element, prop string) []crdt.Write {
	e, found := g.find(&id)
	if !found || g.made(e) == nil {
		return nil
	}
	var writes []crdt.Write
	switch r := g.written(e, prop, op.Register).(type) {
	case *crdt.Register:
		writes = r.Writes()
	case *lensedRegister:
		for _, w := range r.writes {
			writes = append(writes, crdt.Write{Op: w.Op, Index: w.Index, Time: w.Time})
		}
	}
	return writes
}
