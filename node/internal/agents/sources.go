package agents

import (
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// reading is what a run's queries have named or shown.
type reading struct {
	elements   map[op.Element]bool
	sources    map[op.Source]bool
	operations map[op.ID]bool
}

// noteSource records an element that a query names or shows. Only its first reading is cited, since the agent may quote that.
func (r *run) noteSource(e op.Element) {
	g := r.host.Graph(r.log)
	v, visible := g.Get(e)
	if !visible || v.Deleted || v.Relation {
		return
	}
	if r.read.elements == nil {
		r.read = reading{map[op.Element]bool{}, map[op.Source]bool{}, map[op.ID]bool{}}
	}
	for _, id := range g.ShownWrites(e) {
		r.read.operations[id] = true
	}
	if r.read.elements[e] {
		return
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

// OperationsRead is SourcesRead for the operations that created or last edited all that the run has read.
func (a *Agents) OperationsRead(request uint64) []op.ID {
	r := a.find(request)
	if r == nil {
		return nil
	}
	return slices.SortedFunc(maps.Keys(r.read.operations), op.ID.Compare)
}
