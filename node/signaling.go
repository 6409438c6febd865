package node

import (
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// newSignaledOverlay returns an overlay that dials through signaling services, and learns from them which peers
// replicate its spaces.
func (n *Node) newSignaledOverlay(cfg overlay.Config) *overlay.Overlay {
	signaling := n.cfg.Signaling
	if signaling.Negotiate = n.cfg.Kernel.Max >= wire.V4; signaling.Negotiate {
		cfg.Self = n.cfg.Self // a peer may suggest this node's own address, and a browser would connect to itself
	}
	n.signaler = overlay.NewSignaler(signaling, n.random, func(space op.SpaceID, peers ...step.Addr) {
		n.overlay.Introduce(space, peers, n.out)
		n.maintainLinks()
	})
	n.signaler.UseEd25519(n.cfg.Store.Ed25519())
	cfg.Dialer = n.signaler
	o := overlay.New(cfg)
	n.signaler.Start(o, n.out)
	return o
}
