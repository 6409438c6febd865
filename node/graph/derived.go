package graph

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// derivations follows what agents have derived, from op.CharterV3 on. A derived vertex is retracted, and then counts as deleted,
// while one of its sources has a deletion that stands, or an edit that is not among its sources too. See
// op.Mutation.Revises for what an edit is.
type derivations struct {
	derived map[op.Source][]*op.Operation // the effective operations that cite each source
	changes map[op.Source][]crdt.Write    // the effective deletions and edits of each element
}

func isEdit(w crdt.Write) bool { return w.Mutation().Code != op.Delete }

// FollowSources takes account of an operation that has gained its effect if sign is +1, or lost it if sign is -1. A graph that
// keeps placeholders does so itself, except in ApplyPart.
func (g *Graph) FollowSources(o *op.Operation, sign int) {
	x := &g.derivations
	if x.derived == nil {
		*x = derivations{map[op.Source][]*op.Operation{}, map[op.Source][]crdt.Write{}}
	}
	sources := op.SourcesOf(o)
	for _, s := range sources {
		if sign > 0 {
			x.derived[s] = append(x.derived[s], o)
		} else {
			x.derived[s] = slices.DeleteFunc(x.derived[s], func(other *op.Operation) bool { return other.ID == o.ID })
		}
	}
	for i := range o.Mutations {
		w := crdt.Write{Op: o, Index: uint8(i)}
		if changesLiveness(w) {
			g.followChange(op.SourceOf(w.Mutation().Element), w, sign)
		}
		for _, e := range w.Mutation().Revises(o.Kind) {
			g.followChange(op.SourceOf(e), w, sign)
		}
	}
	if sources != nil {
		g.retract(o, sign > 0 && len(g.retractions(o)) > 0)
	}
}

// followChange is FollowSources for a deletion, a restoration or an edit of an element.
func (g *Graph) followChange(s op.Source, w crdt.Write, sign int) {
	x := &g.derivations
	switch {
	case sign < 0:
		x.changes[s] = slices.DeleteFunc(x.changes[s], func(other crdt.Write) bool { return dotOf(other) == dotOf(w) })
	case !w.Mutation().Restores(w.Op.Kind):
		x.changes[s] = append(x.changes[s], w)
	}
	for _, derived := range x.derived[s] {
		g.retract(derived, len(g.retractions(derived)) > 0)
	}
}

// retractions returns the deletions and edits that retract what an operation has derived.
func (g *Graph) retractions(o *op.Operation) (all []crdt.Write) {
	sources := op.SourcesOf(o)
	for _, s := range sources {
		for _, w := range g.derivations.changes[s] {
			_, wasSeen := slices.BinarySearch(sources, op.SourceOfEdit(w.Op.ID))
			if isEdit(w) && !wasSeen || !isEdit(w) && g.stands(w) {
				all = append(all, w)
			}
		}
	}
	return all
}

// stands reports whether a deletion is applied, and no restoration lists it.
func (g *Graph) stands(deletion crdt.Write) bool {
	e, found := g.find(&deletion.Mutation().Element)
	return found && g.deletions[e] != nil && !g.deletions[e].isCancelled(deletion)
}

// retract sets whether the vertex that an operation has derived is retracted.
func (g *Graph) retract(o *op.Operation, retracted bool) {
	id := &o.Mutations[0].Element
	if retracted == g.IsRetracted(*id) {
		return
	}
	e := g.element(id)
	x := g.materialize(e)
	g.deletionsOf(e).retracted = retracted
	if retracted {
		x.deletes++
		g.deleted = append(g.deleted, x.id)
	} else {
		x.deletes--
		g.revised = append(g.revised, g.number(o)) // as in countDeletion
	}
	g.touch(e)
	g.reindex(e)
}

// IsRetracted reports whether a vertex counts as deleted because an agent derived it from something that is gone.
func (g *Graph) IsRetracted(id op.Element) bool {
	e, found := g.find(&id)
	return found && g.deletions[e] != nil && g.deletions[e].retracted
}

// retractionsOf returns the deletions and edits that retract a vertex.
func (g *Graph) retractionsOf(id op.Element) []crdt.Write {
	if !g.IsRetracted(id) {
		return nil
	}
	return g.retractions(g.logged(id.Op()))
}

// Cite returns the sources of whatever is derived from an element as it is now: the element and its edits, and the sources of
// a vertex that was itself derived.
func (g *Graph) Cite(id op.Element) []op.Source {
	sources := []op.Source{op.SourceOf(id)}
	for _, w := range g.derivations.changes[sources[0]] {
		if isEdit(w) {
			sources = append(sources, op.SourceOfEdit(w.Op.ID))
		}
	}
	v, visible := g.Get(id)
	if visible && id.Index() == 0 {
		sources = append(sources, op.SourcesOf(v.Created)...)
	}
	return sources
}

// ShownWrites returns the operation that created an element, and those whose values its registers show. It may repeat one.
func (g *Graph) ShownWrites(id op.Element) []op.ID {
	ids := []op.ID{id.Op()}
	e, found := g.find(&id)
	if !found || g.stateOf(e) == nil {
		return ids
	}
	for _, p := range g.stateOf(e).props {
		if writes := g.RegisterWrites(id, g.names[p.name]); len(writes) > 0 {
			ids = append(ids, writes[len(writes)-1].Op.ID)
		}
	}
	return ids
}
