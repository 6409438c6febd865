package agents

import (
	"bytes"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// elementHead begins the CBOR of an element's id: a byte string of 33 bytes.
const elementHead = "\x58\x21"

// noteScopes records the elements in a query or its reply, and their scopes. A view that shows content names its element,
// unless the query did.
func (r *run) noteScopes(body []byte) {
	for {
		_, rest, found := bytes.Cut(body, []byte(elementHead))
		if !found || len(rest) < len(op.Element{}) {
			return
		}
		r.noteSource(op.Element(rest))
		scope := r.host.ScopeOf(r.log, op.Element(rest))
		if !scope.IsZero() && !slices.Contains(r.scopesRead, scope) {
			r.scopesRead = append(r.scopesRead, scope)
		}
		body = rest
	}
}

// ScopesRead returns the scopes from which the run that makes a request has read. It is empty for a client's request.
func (a *Agents) ScopesRead(request uint64) []op.Scope {
	r := a.find(request)
	if r == nil {
		return nil
	}
	return r.scopesRead
}

func errPrivateJob() error {
	return step.DenyPrivate.Errorf("the agent has read a closed room, which workers may not see: run it without verify")
}
