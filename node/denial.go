package node

import (
	"errors"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// deny denies a request, with a code for programs and a reason for people.
func (n *Node) deny(request uint64, reason error) {
	n.reply(request, step.Denied, step.Denial{Code: denialCode(reason), Why: codec.Explain(reason)})
}

// denialCode returns the code that an error carries, or the one for a known error of a layer.
func denialCode(err error) step.DenialCode {
	if d, ok := errors.AsType[*step.Denial](err); ok {
		return d.Code
	}
	if r, ok := errors.AsType[*op.Refusal](err); ok {
		return r.DenialCode()
	}
	switch {
	case errors.Is(err, journal.ErrNobody):
		return step.DenyNotSignedIn
	case errors.Is(err, journal.ErrSpace), errors.Is(err, replica.ErrUninvited), errors.Is(err, graph.ErrAbsent):
		return step.DenyNotFound
	case errors.Is(err, replica.ErrUnplaced):
		return step.DenyUnsupported
	}
	return step.DenyInvalid
}
