// Package graph is the materialized graph of one space: vertices and relations with typed properties, maintained
// incrementally as operations are admitted, are invalidated, and take effect again. Its state is a function of the set
// of operations and the set of invalidated ones, regardless of their order. It makes no decisions: the caller says
// which operations are admitted and which are invalidated.
//
// Simulated replicas share only immutable data. Each builds its own graph, since a shared one would hide a bug that
// depends on the order of arrival.
package graph

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/internal/lens"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Graph is the state of one space. Operations are shared and immutable, so it points into them instead of copying.
type Graph struct {
	known   func(*op.Operation) bool
	types   []crdt.Type            // in canonical order of their names
	kinds   [op.TextMark + 1]uint8 // for each code, the index in types of the value that it writes
	authors map[op.Key]*op.Key
	lenses  lens.Set // see ReadThrough
	order   lens.Precedes
	schema  uint64 // see ReadAs
	times   Times  // see OrderBy

	log             Log
	applied         bitset // applied operations that have mutations
	void            bitset
	implicitOps     bitset // operations whose elements began as implicit
	hasMaterialized bitset // those of them with an element materialized since

	materialized map[uint32]*elementState // states of elements that began as implicit
	states       []*elementState          // states of all other elements
	stateIndex   crdt.Table               // index of states, by element id
	symbols      map[string]symbol
	names        []string   // property and type names, by symbol
	byType       [][]uint32 // live elements by type symbol, in creation order

	visible  int      // number of visible elements
	state    encoding // the last result of Inspect
	outdated bitset   // elements changed since then; empty before the first Inspect
	secret   bool     // the state must not be interned
	private  bool     // a private operation was applied

	revised []uint32      // operations that lost or regained their effect or changed their time, in order; see Revisions
	clears  int           // calls of Clear
	deleted []*op.Element // in the order in which that took effect

	deletions    map[uint32]*deletions // by element
	placeholders *placeholders         // nil unless KeepPlaceholders was called
	derivations  derivations

	unlinked map[uint32]uint32 // how many relations each element has lost; see EndsMark

	changes      uint64 // see Changes
	recent       recentChanges
	changed      []uint32 // elements changed since the last Drain
	changedSet   bitset   // the same, as a set
	watches      []*Watch
	fullText     *textIndex    // nil without a full-text index
	valueIndexes []*valueIndex // most recently used first
	workLeft     int64         // of the current query; see AskWithin

	loaded map[crdt.Value]bool // during Load: values that already include the snapshot's operations
}

type symbol uint32

// New returns an empty graph. known reports which operations this node release applies, and must always give the same
// answer for an operation.
func New(known func(o *op.Operation) bool) *Graph { return Over(new(ownLog), known) }

// Over is like New, but numbers operations by a log, which must hold each one before it is applied.
func Over(log Log, known func(o *op.Operation) bool) *Graph {
	g := &Graph{log: log, known: known, types: crdt.Types(), symbols: map[string]symbol{}, authors: map[op.Key]*op.Key{}, materialized: map[uint32]*elementState{}}
	slices.SortFunc(g.types, func(a, b crdt.Type) int { return compareNames(a.Name, b.Name) })
	for i, t := range g.types {
		for _, c := range t.Codes {
			g.kinds[c] = uint8(i)
		}
	}
	g.kinds[op.Metadata] = metadata
	return g
}

// Clear empties the graph. Subscriptions continue, and are notified of every element that was live or deleted.
func (g *Graph) Clear() {
	for _, e := range slices.Concat(g.byType...) {
		g.notify(e)
	}
	for _, id := range g.DeletedVertices() {
		g.notify(g.element(&id))
	}
	g.Drain()
	watches, secret, indexed := g.watches, g.secret, g.fullText != nil
	lenses, order, schema, clears := g.lenses, g.order, g.schema, g.clears
	times, changes := g.times, g.changes
	kept := g.placeholders
	*g = *Over(g.log, g.known)
	if kept != nil {
		g.KeepPlaceholders(kept.ignores)
	}
	g.clears, g.changes = clears+1, changes
	g.OrderBy(times)
	g.ReadThrough(lenses, order)
	g.ReadAs(schema)
	if g.watches, g.secret = watches, secret; indexed {
		g.IndexWords()
	}
}

// compareNames is the canonical order of CBOR map keys: by their encodings.
func compareNames(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) }

// Apply applies an admitted operation. It ignores one that was already applied or that this release does not know. Of
// an invalidated operation only the characters and list positions are kept, as hidden anchors.
func (g *Graph) Apply(o *op.Operation, author op.Key, void bool) {
	if !g.projects(o) {
		return
	}
	n := g.number(o)
	if !g.applied.add(n) {
		return
	}
	if void {
		g.void.add(n)
	}
	if !o.Scope.IsZero() {
		g.private = true
		g.Conceal()
	}
	implicit := !void && n < maxImplicitOps && g.allowsImplicit(o)
	for i := range o.Mutations {
		m := &o.Mutations[i]
		switch {
		case void && !anchors(m.Code):
		case !implicit || !createdBy(o, &m.Element):
			g.apply(crdt.Write{Op: o, Index: m.Index, Void: void}, author)
		case m.Code <= op.CreateRelation:
			e := n*maxImplicit + uint32(i)
			g.implicitOps.add(n)
			g.visible++
			g.touch(e)
			g.indexByType(e)
			from, to := g.ends(e)
			g.link(e, from, to)
		}
	}
	if void {
		g.orphan(o)
	} else {
		g.countUses(o, +1)
	}
}

// ApplyPart is like Apply, but only for the mutations of elements that within accepts. SetVoid must not be called
// afterwards.
func (g *Graph) ApplyPart(o *op.Operation, author op.Key, void bool, within func(op.Element) bool) {
	if !g.projects(o) || !g.applied.add(g.number(o)) {
		return
	}
	for i := range o.Mutations {
		if m := &o.Mutations[i]; within(m.Element) && (!void || anchors(m.Code)) {
			g.apply(crdt.Write{Op: o, Index: m.Index, Void: void}, author)
		}
	}
}

func (g *Graph) projects(o *op.Operation) bool { return len(o.Mutations) > 0 && o.Known && g.known(o) }

// HasPrivate reports whether the state includes a private operation, which other members of the space may not read.
func (g *Graph) HasPrivate() bool { return g.private }

// Has reports whether an operation was applied, even if it is invalidated.
func (g *Graph) Has(id op.ID) bool {
	n, ok := g.log.Number(id)
	return ok && g.applied.has(n)
}

// anchors reports whether mutations with this code create positions that others may refer to, even after invalidation.
func anchors(c op.Code) bool { return c == op.Text || c == op.ListInsert || c == op.ListMove }

func (g *Graph) apply(w crdt.Write, author op.Key) {
	o, m := w.Op, w.Mutation()
	w.Time = g.Time(o)
	e := g.element(&m.Element)
	g.touch(e)
	x := g.materialize(e)
	if changesLiveness(w) {
		g.countDeletion(e, w, +1)
		return
	}
	switch m.Code {
	case op.CreateNode, op.CreateRelation:
		x.create = o
		if x.deletes > 0 {
			g.deleted = append(g.deleted, x.id)
		}
		g.visible++
		if x.ends != nil {
			x.ends.Apply(w)
		}
		g.reindex(e)
	case op.Move:
		if x.ends == nil {
			x.ends = new(crdt.Register)
			if x.create != nil {
				x.ends.Apply(g.write(x.create, x.id.Index()))
			}
		}
		x.ends.Apply(w)
		g.reindex(e)
	case op.Text, op.ListInsert, op.ListMove:
		if g.authors[author] == nil {
			g.authors[author] = &author
		}
		w.Author = g.authors[author]
		fallthrough
	default:
		if v := g.property(&x.props, m, false); g.loaded == nil || !g.loaded[v] {
			v.Apply(w)
		}
	}
}

// SetVoid invalidates an applied operation.
func (g *Graph) SetVoid(o *op.Operation) {
	n, ok := g.log.Number(o.ID)
	if !ok || !g.applied.has(n) || !g.void.add(n) {
		return
	}
	g.revised = append(g.revised, n)
	o = g.log.Op(n)
	for i := range o.Mutations {
		m := &o.Mutations[i]
		e := g.element(&m.Element)
		x := g.materialize(e)
		g.touch(e)
		w := crdt.Write{Op: o, Index: m.Index}
		if changesLiveness(w) {
			g.countDeletion(e, w, -1)
			continue
		}
		switch m.Code {
		case op.CreateNode, op.CreateRelation:
			g.uncreate(e, w)
		case op.Move:
			x.ends.Void(w)
			g.reindex(e)
		default:
			g.property(&x.props, m, false).Void(w)
		}
	}
	g.countUses(o, -1)
	g.orphan(o)
}

// Revive makes an invalidated operation effective again.
func (g *Graph) Revive(o *op.Operation, author op.Key) {
	n, ok := g.log.Number(o.ID)
	if !ok || !g.void.has(n) {
		return
	}
	g.void.remove(n)
	g.revised = append(g.revised, n)
	o = g.log.Op(n)
	g.adopt(o)
	for i := range o.Mutations {
		g.apply(crdt.Write{Op: o, Index: uint8(i), Again: true}, author)
	}
	g.countUses(o, +1)
}

// symbol interns a name and returns its number.
func (g *Graph) symbol(name string) symbol {
	s, ok := g.symbols[name]
	if !ok {
		s = symbol(len(g.names))
		g.symbols[name] = s
		g.names = append(g.names, name)
		g.byType = append(g.byType, nil)
	}
	return s
}

// touch marks an element as changed for the encoded state, the subscriptions and the query indexes.
func (g *Graph) touch(e uint32) {
	if g.state.bytes != nil {
		g.outdated.add(e)
	}
	g.notify(e)
	if g.fullText != nil {
		g.fullText.changed(e)
	}
	for _, x := range g.valueIndexes {
		x.changed(e)
	}
}

// notify queues an element for the subscriptions, if there are any.
func (g *Graph) notify(e uint32) {
	g.changes++
	g.recent.add(e)
	if len(g.watches) > 0 && g.changedSet.add(e) {
		g.changed = append(g.changed, e)
	}
}
