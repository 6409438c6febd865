package replica

import (
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
)

// CarriedFunc is told of the operations that a request carries over a link, so that the broadcast need not send them again.
type CarriedFunc func(l *overlay.Link, space op.SpaceID, ops [][]byte)

func (f CarriedFunc) report(l *overlay.Link, space op.SpaceID, ops ...[]byte) {
	if f != nil {
		f(l, space, ops)
	}
}

// OnCarried sets the function that is told of each request for a receipt that carries its operation.
func (r *Replica) OnCarried(f CarriedFunc) { r.carried = f }
