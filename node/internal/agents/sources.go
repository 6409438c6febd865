package agents

import (
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// reading is what a run's queries have named or shown.
type reading struct {
	elements map[op.Element]bool
	sources  map[op.Source]bool
}

// noteSource records an element that a query names or shows. Only its first reading counts, since the agent may quote that.
func (r *run) noteSource(e op.Element) {
	if r.read.elements[e] {
		return
	}
	g := r.host.Graph(r.log)
	v, visible := g.Get(e)
	if !visible || v.Deleted || v.Relation {
		return
	}
	if r.read.elements == nil {
		r.read = reading{map[op.Element]bool{}, map[op.Source]bool{}}
	}
	r.read.elements[e] = true
	if v.Type == "Hint" || v.Type == "Reference" { // they only annotate, and users tidy them away
		return
	}
	for _, s := range g.Cite(e) {
		r.read.sources[s] = true
	}
}

// SourcesRead returns the sources of what the run that makes a request derives. It is empty for a client's request.
func (a *Agents) SourcesRead(request uint64) []op.Source {
	r := a.find(request)
	if r == nil {
		return nil
	}
	return slices.Sorted(maps.Keys(r.read.sources))
}

// OperationsRead is SourcesRead for the operations that created all that the run has read.
func (a *Agents) OperationsRead(request uint64) (ids []op.ID) {
	r := a.find(request)
	if r == nil {
		return nil
	}
	for _, e := range slices.SortedFunc(maps.Keys(r.read.elements), op.Element.Compare) {
		ids = append(ids, e.Op())
	}
	return slices.Compact(ids)
}
