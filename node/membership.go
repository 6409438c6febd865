package node

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"math/rand/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// browserDegree caps a node's default number of links from kernel 3 on. Chromium allows a tab 500.
const browserDegree = limits.TabLinks

// membership returns the node's membership parameters, with HyParView's view sizes as defaults. Kernels before 3 have
// no membership protocol.
func (n *Node) membership() (m overlay.Membership) {
	if c := n.cfg.Membership; n.cfg.Kernel.Max >= wire.V3 {
		m = overlay.Membership{Active: cmp.Or(c.Active, 5), Passive: cmp.Or(c.Passive, 30), Cycle: cmp.Or(c.Cycle, timing.ShuffleCycle)}
	}
	return m
}

// degree returns the node's limit on links.
func (n *Node) degree() int {
	if n.cfg.Kernel.Max < wire.V3 {
		return legacyDegree
	}
	return cmp.Or(n.cfg.Degree, min(overlay.SideLinks+n.membership().Active*len(n.journal.Logs()), browserDegree))
}

// newOverlay creates the node's random source and its overlay.
func (n *Node) newOverlay(in *step.Boot, spaces []op.SpaceID, contacts []overlay.Contact) *overlay.Overlay {
	// The entropy is hashed because peers observe random choices, and keys derive from the same entropy.
	seed := sha256.Sum256(append([]byte("lgos-chance-1"), in.Entropy[:]...))
	n.random = rand.New(rand.NewPCG(binary.BigEndian.Uint64(seed[:]), binary.BigEndian.Uint64(seed[8:])))
	cfg := overlay.Config{
		Versions: n.cfg.Kernel, Spaces: spaces, Contacts: contacts, Dials: dialsPerSpace, Least: n.cfg.Receipts, Degree: n.degree(),
		Membership: n.membership(), Static: n.cfg.StaticPeers, Random: n.random, Changed: n.onNeighbourChanged, Closed: n.onLinkClosed,
		Leaf: n.leafMode(), Bridged: n.onBridged, HasBeacons: n.hasBeacons,
	}
	if cycle := cfg.Membership.Cycle; cycle > 0 {
		n.scheduler.Every(maintainMembership, cycle/overlay.Ticks, n.out)
	}
	if len(n.cfg.Signaling.Services) > 0 {
		return n.newSignaledOverlay(cfg)
	}
	return overlay.New(cfg)
}

func (n *Node) leafMode() overlay.LeafMode {
	switch {
	case n.cfg.Replication.Beacon != 0 || n.cfg.Timekeeper != nil || n.cfg.ServiceIdentity != nil:
		return overlay.NeverLeaf
	case n.cfg.Leaf:
		return overlay.AlwaysLeaf
	}
	return overlay.LeafWhenSlow
}

// onBridged lets the layers use a leaf's new bridge.
func (n *Node) onBridged(l *overlay.Link, space op.SpaceID) {
	n.activeViewChanged = true
	if feature.ProtocolLayers.InProtocol(l.Version) {
		n.reconciler.Greet(l, space, n.now.Mono, n.out)
	}
}

// maintainLinks dials the links that the node lacks, and schedules itself again if the overlay has to wait.
func (n *Node) maintainLinks() {
	if wait := n.overlay.Maintain(n.out); wait > 0 {
		n.scheduler.Soon(maintainLinks, wait, n.out)
	}
}

// onNeighbourChanged notifies the layers that a peer entered or left the active view of a space.
func (n *Node) onNeighbourChanged(l *overlay.Link, space op.SpaceID, up bool) {
	n.activeViewChanged = true
	n.broadcast.Changed(l, space, up)
	if up && l.Version >= wire.V3 { // with older protocols, heads are sent after the handshake
		n.reconciler.Greet(l, space, n.now.Mono, n.out)
	}
}

// onLinkClosed notifies the layers of a link that the overlay itself closed.
func (n *Node) onLinkClosed(down *step.ConnDown) {
	n.replica.ConnDown(down)
}
