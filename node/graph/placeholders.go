package graph

import (
	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// placeholders keeps what others wrote in a channel, a document or a branch reachable when the operation that created it is
// invalidated. The container stays visible, without any value that this operation wrote, while an effective mutation uses it: one
// that writes a property of it, or makes it an end of a relation.
type placeholders struct {
	// uses counts those mutations by element. It is exact for containers, and means nothing for other elements.
	uses map[uint32]int
	// orphaned has the invalidated operations that created containers, by element.
	orphaned map[uint32]*op.Operation
	// ignores reports whether the uses by an operation do not count.
	ignores func(number uint32) bool
}

// KeepPlaceholders turns placeholders on, as a space needs from op.CharterV3 on. Operations that ignores accepts hold
// none. They must include all that were applied so far.
func (g *Graph) KeepPlaceholders(ignores func(number uint32) bool) {
	g.placeholders = &placeholders{uses: map[uint32]int{}, orphaned: map[uint32]*op.Operation{}, ignores: ignores}
	for n := range g.void.all() {
		g.orphan(g.log.Op(n))
	}
}

// KeepsPlaceholders reports whether they are on.
func (g *Graph) KeepsPlaceholders() bool { return g.placeholders != nil }

// isPlaceholder reports whether a visible element is a placeholder.
func (g *Graph) isPlaceholder(e uint32) bool {
	if g.placeholders == nil || len(g.placeholders.orphaned) == 0 {
		return false
	}
	return g.void.has(g.number(g.made(e)))
}

// createsContainer reports whether an operation's first mutation creates a container.
func createsContainer(o *op.Operation) bool {
	m := &o.Mutations[0]
	return m.Code == op.CreateNode && op.HoldsWork(o.Kind, m.Type)
}

// countUses counts the mutations of an operation that has gained its effect if sign is +1, or lost it if sign is -1.
func (g *Graph) countUses(o *op.Operation, sign int) {
	if g.placeholders == nil || g.placeholders.ignores(g.number(o)) {
		return
	}
	g.FollowSources(o, sign) // the same charters have both
	for i := range o.Mutations {
		switch m := &o.Mutations[i]; m.Code {
		case op.CreateNode, op.Delete:
		case op.CreateRelation, op.Move:
			g.countUse(o, &m.From, sign)
			g.countUse(o, &m.To, sign)
		default:
			g.countUse(o, &m.Element, sign)
		}
	}
}

func (g *Graph) countUse(o *op.Operation, id *op.Element, sign int) {
	if id.Index() != 0 || createdBy(o, id) {
		return
	}
	e := g.element(id)
	creation := g.made(e)
	if creation == nil || createsContainer(creation) {
		g.placeholders.uses[e] += sign
		g.reviewPlaceholder(e)
	}
}

// orphan must be called once an operation is applied as an invalidated one, or has been invalidated.
func (g *Graph) orphan(o *op.Operation) {
	if g.placeholders == nil || !createsContainer(o) {
		return
	}
	e := g.element(&o.Mutations[0].Element)
	g.placeholders.orphaned[e] = o
	g.reviewPlaceholder(e)
}

// adopt must be called before an invalidated operation regains its effect.
func (g *Graph) adopt(o *op.Operation) {
	if g.placeholders == nil || !createsContainer(o) {
		return
	}
	e := g.element(&o.Mutations[0].Element)
	g.showPlaceholder(e, false)
	delete(g.placeholders.orphaned, e)
}

func (g *Graph) reviewPlaceholder(e uint32) {
	if g.placeholders.orphaned[e] != nil {
		g.showPlaceholder(e, g.placeholders.uses[e] > 0)
	}
}

// showPlaceholder makes an orphaned container visible or invisible, and with a branch its relation to its document.
func (g *Graph) showPlaceholder(e uint32, shown bool) {
	creation := g.placeholders.orphaned[e]
	if shown == (g.made(e) != nil) {
		return
	}
	g.revised = append(g.revised, g.number(creation))
	for i := range creation.Mutations {
		m := &creation.Mutations[i]
		filesBranch := creation.Kind == "create_branch" && m.Type == "proposal_for" && m.From == *g.id(e)
		if i > 0 && !filesBranch {
			continue
		}
		w := crdt.Write{Op: creation, Index: m.Index, Again: true}
		if shown {
			g.apply(w, op.Key{})
		} else {
			g.uncreate(g.element(&m.Element), w)
		}
	}
}

// uncreate undoes the mutation that created a materialized element.
func (g *Graph) uncreate(e uint32, creation crdt.Write) {
	x := g.stateOf(e)
	x.create = nil
	g.visible--
	if x.ends != nil {
		x.ends.Void(creation)
	}
	g.touch(e)
	g.reindex(e)
}
