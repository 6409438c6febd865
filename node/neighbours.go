package node

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"math/rand/v2"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// browserDegree is how many connections a tab has at most under membership: half of what Chromium allows.
const browserDegree = 250

// membership is the node's, with the paper's sizes where it was told none. Kernels before 3 have none.
func (n *Node) membership() (m overlay.Membership) {
	if c := n.cfg.Membership; n.cfg.Kernel.Max >= wire.V3 {
		m = overlay.Membership{Active: cmp.Or(c.Active, 5), Passive: cmp.Or(c.Passive, 30), Cycle: cmp.Or(c.Cycle, 10*time.Second)}
	}
	return m
}

// degree is how many links the node has at most.
func (n *Node) degree() int {
	if n.cfg.Kernel.Max < wire.V3 {
		return degree
	}
	return cmp.Or(n.cfg.Degree, min(overlay.SideLinks+n.membership().Active*len(n.journal.Logs()), browserDegree))
}

// newOverlay makes the overlay of a life.
func (n *Node) newOverlay(in *step.Boot, spaces []op.SpaceID, contacts []overlay.Contact) *overlay.Overlay {
	seed := sha256.Sum256(append([]byte("lgos-chance-1"), in.Entropy[:]...)) // peers see what is drawn, and keys come of the same entropy
	n.random = rand.New(rand.NewPCG(binary.BigEndian.Uint64(seed[:]), binary.BigEndian.Uint64(seed[8:])))
	cfg := overlay.Config{
		Versions: n.cfg.Kernel, Spaces: spaces, Contacts: contacts, Dials: dials, Least: n.cfg.Receipts, Degree: n.degree(),
		Membership: n.membership(), Random: n.random, Changed: n.neighbourChanged, Closed: n.linkClosed,
	}
	if cycle := cfg.Membership.Cycle; cycle > 0 {
		n.scheduler.Every(tendViews, cycle/overlay.Ticks, n.out)
	}
	if len(n.cfg.Signaling.Services) > 0 {
		return n.signaled(cfg)
	}
	return overlay.New(cfg)
}

// neighbourChanged tells the layers who entered an active view, or left it.
func (n *Node) neighbourChanged(l *overlay.Link, space op.SpaceID, up bool) {
	n.viewChanged = true
	n.broadcast.Changed(l, space, up)
	if up && l.Version >= wire.V3 { // with older kernels the greeting does this
		n.reconciler.Greet(l, space, n.now.Mono, n.out)
	}
}

// linkClosed tells the layers of a link that the overlay closed.
func (n *Node) linkClosed(down *step.ConnDown) {
	n.replica.ConnDown(down)
}
