package editor

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// lastEdited is the layout of the main line that the node's user edited last. Typing leaves it valid, and so costs only as
// much as its block.
type lastEdited struct {
	layout    *document.Layout
	revisions graph.Revisions
	checked   int // operations of the log
}

// layoutToEdit is layout for a request that writes.
func (l line) layoutToEdit(s *kit.Space) *document.Layout {
	if l.id != l.document {
		return l.layout(s)
	}
	x := kit.State[lastEdited](s, "last edited")
	host, log := s.Log()
	g := host.Graph(log)
	revised, reset := x.revisions.Take(g)
	valid := x.layout != nil && x.layout.Document == l.document && !reset && len(revised) == 0
	for ; valid && x.checked < log.Count(); x.checked++ {
		o := g.Effective(uint32(x.checked))
		valid = o == nil || x.layout.Survives(o) && !relates(o, changeTo) && !relates(o, acceptedIn)
	}
	if !valid {
		x.layout = l.layout(s)
		x.checked = log.Count()
	}
	return x.layout
}

// relates reports whether an operation creates a relation of a type.
func relates(o *op.Operation, relation string) bool {
	return slices.ContainsFunc(o.Mutations, func(m op.Mutation) bool { return m.Code == op.CreateRelation && m.Type == relation })
}
