package module

import (
	"bytes"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Dependence says which of its user's uncommitted operations may change what a write does, or whether it is valid.
type Dependence uint8

const (
	// OnDeletions is for a write that needs the elements that it names to be live and not archived, and reads Reader.Pending for the rest.
	OnDeletions Dependence = iota + 1
	// OnApplication is for a write that may read all of its application's state. It depends on that application's operations,
	// on changes of the elements that it names, and on all deletions, restorations and changes of rights.
	OnApplication
)

// WithWrites returns the module with its requests that sign an operation. The node serves them in the order of their arrival,
// and each only when the operations on which it depends are committed or have failed.
func (m Module) WithWrites(d Dependence, names ...string) Module {
	m.dependence = d
	m.writes = names
	return m
}

// IsWrite reports whether WithWrites has listed a request.
func (m *Module) IsWrite(name string) bool { return slices.Contains(m.writes, name) }

// Depends reports whether a write depends on an uncommitted operation.
func (r *Router) Depends(write Request, o *op.Operation) bool {
	if o.Kind == op.RightsAccept { // it changes for whom the write acts
		return true
	}
	m := r.routes[write.Name].Module
	if m.dependence == OnDeletions {
		return slices.ContainsFunc(o.Mutations, func(x op.Mutation) bool {
			if o.Kind == "archive_channel" {
				return write.names(x.To)
			}
			return (x.Code == op.Delete || x.Restores(o.Kind)) && write.names(x.Element)
		})
	}
	switch o.Kind {
	case op.RightsGrant, op.RightsRevoke, op.RightsDelegate, op.RightsRecall, op.RightsEpoch:
		return true
	}
	origin := r.routes[o.Kind]
	if origin != nil && origin.Module.application() == m.application() {
		return true
	}
	return slices.ContainsFunc(o.Mutations, func(x op.Mutation) bool {
		return x.Code == op.Delete || x.Restores(o.Kind) || write.names(x.Subject()) || write.names(x.To)
	})
}

func (m *Module) application() string {
	if m.Extends != "" {
		return m.Extends
	}
	return m.Name
}

// names reports whether any field has an element's id. An id holds a hash, so it does not occur by chance.
func (r Request) names(e op.Element) bool { return e != op.Element{} && bytes.Contains(r.Body, e[:]) }
