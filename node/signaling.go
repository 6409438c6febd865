package node

import (
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// signaled makes an overlay that dials by signaling, and learns from it who holds its spaces.
func (n *Node) signaled(cfg overlay.Config) *overlay.Overlay {
	n.signaler = overlay.NewSignaler(n.cfg.Signaling, n.random, func(space op.SpaceID, peers ...step.Addr) {
		n.overlay.Learn(space, peers...)
		n.keepLinks()
	})
	cfg.Dialer = n.signaler
	o := overlay.New(cfg)
	n.signaler.Start(o, n.out)
	return o
}
