package graph

import (
	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// placeholders keeps what others wrote in a container, such as a channel or a course, reachable when the operation that created it is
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
	for n := range g.applied.all() {
		if g.void.has(n) {
			g.orphan(g.log.Op(n))
		} else {
			g.FollowSources(g.log.Op(n), +1)
		}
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

// createsContainer reports whether a mutation of an operation creates a container. Only courses have several to an operation.
func createsContainer(o *op.Operation, index int) bool {
	m := &o.Mutations[index]
	return m.Code == op.CreateNode && (index == 0 || o.Kind == "build_course") && op.HoldsWork(o.Kind, m.Type)
}

// files reports whether a mutation of an operation relates one of its containers to the older element that it lies in.
func files(o *op.Operation, m *op.Mutation, container op.Element) bool {
	isFiling := m.Type == "part_of" || m.Type == "proposal_for" && o.Kind == "create_branch"
	isOlder := !createdBy(o, &m.To) || m.To.Index() < container.Index()
	return m.Code == op.CreateRelation && m.From == container && isFiling && isOlder
}

// countUses counts the mutations of an operation that has gained its effect if sign is +1, or lost it if sign is -1.
func (g *Graph) countUses(o *op.Operation, sign int) {
	if g.placeholders == nil {
		return
	}
	g.FollowSources(o, sign) // the same charters have both
	if g.placeholders.ignores(g.number(o)) {
		return
	}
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
	if !createdBy(o, id) {
		g.use(id, sign)
	}
}

func (g *Graph) use(id *op.Element, sign int) {
	e := g.element(id)
	creation := g.made(e)
	if creation == nil || createsContainer(creation, int(id.Index())) {
		g.placeholders.uses[e] += sign
		g.reviewPlaceholder(e)
	}
}

// orphan must be called once an operation is applied as an invalidated one, or has been invalidated.
func (g *Graph) orphan(o *op.Operation) {
	for i := range o.Mutations {
		if g.placeholders != nil && createsContainer(o, i) {
			e := g.element(&o.Mutations[i].Element)
			g.placeholders.orphaned[e] = o
			g.reviewPlaceholder(e)
		}
	}
}

// adopt must be called before an invalidated operation regains its effect.
func (g *Graph) adopt(o *op.Operation) {
	for i := range o.Mutations {
		if g.placeholders != nil && createsContainer(o, i) {
			e := g.element(&o.Mutations[i].Element)
			g.showPlaceholder(e, false)
			delete(g.placeholders.orphaned, e)
		}
	}
}

func (g *Graph) reviewPlaceholder(e uint32) {
	if g.placeholders.orphaned[e] != nil {
		g.showPlaceholder(e, g.placeholders.uses[e] > 0)
	}
}

// showPlaceholder makes an orphaned container visible or invisible, with the relations that file it. Those use what it lies in.
func (g *Graph) showPlaceholder(e uint32, shown bool) {
	creation, container := g.placeholders.orphaned[e], *g.id(e)
	if shown == (g.made(e) != nil) {
		return
	}
	g.revised = append(g.revised, g.number(creation))
	for i := range creation.Mutations {
		m := &creation.Mutations[i]
		isFiling := files(creation, m, container)
		if i != int(container.Index()) && !isFiling {
			continue
		}
		w, sign := crdt.Write{Op: creation, Index: m.Index, Again: true}, +1
		if shown {
			g.apply(w, op.Key{})
		} else {
			g.uncreate(g.element(&m.Element), w)
			sign = -1
		}
		if isFiling {
			g.use(&m.To, sign)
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
