package overlay

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// In the mesh, every neighbour pushes to a node, polls it and pulls from it, and the node does the same for them. On a slow link
// that leaves a fraction of the capacity for first copies. So a node whose link has a standing queue becomes a leaf:
//
//   - It has no neighbours, so no honest peer sends it an operation that it has not asked for.
//   - It keeps a few bridges of its own choice. It pulls from them, and hands them its writes.
//   - It still accepts connections and answers pulls. Otherwise a space in which every host is a leaf would fall apart.
//
// A leaf gets news only by polling, and gets no carets. So it rejoins the mesh once the queue has gone.

// LeafMode says when a node is a leaf.
type LeafMode uint8

// The modes.
const (
	LeafWhenSlow LeafMode = iota // while its link is too slow for the mesh
	AlwaysLeaf
	NeverLeaf // for a server, on which others rely
)

// leafState says whether a node is a leaf, and until when.
type leafState struct {
	isLeaf    bool
	leafSince time.Duration
	queuedAt  time.Duration // when the leaf's link last had a queue
	leftAt    time.Duration // when it last rejoined the mesh; 0 if it has never been a leaf
	linger    time.Duration // for which it stays a leaf after queuedAt
}

// IsLeaf reports whether the node has left the mesh.
func (o *Overlay) IsLeaf() bool { return o.isLeaf }

// Advance must be called at the end of every step. It lets the node leave or rejoin the mesh.
func (o *Overlay) Advance(out *step.Effects) {
	switch {
	case !o.hasMembership() || o.cfg.Static || o.cfg.Leaf == NeverLeaf:
	case o.isLeaf:
		if o.cfg.Leaf != AlwaysLeaf {
			o.rejoinIfCaughtUp(out)
		} else if o.queue.isOverdue(o.now) && o.now >= o.queue.probedAt+proofPeriod { // only an answer shows that the queue has gone
			o.probeForQueue(out)
		}
	case o.cfg.Leaf == AlwaysLeaf:
		o.becomeLeaf(out)
	case o.watchQueue(out):
		o.becomeLeaf(out)
		o.queue.provenUntil = o.now + proofPeriod
	}
}

// rejoinIfCaughtUp ends a stay once the queue has been gone for a while, and own writes are stored. One prompt peer is enough, so a bridge cannot prolong a stay
// by dripping operations, or by answering late. In case all do, a stay also has a limit.
func (o *Overlay) rejoinIfCaughtUp(out *step.Effects) {
	q := &o.queue
	if q.isOverdue(o.now) {
		o.queuedAt = o.now
	}
	switch {
	case q.promptAt >= o.queuedAt+o.linger && !o.isDraining(), o.now >= o.leafSince+timing.LeafStay:
		o.rejoin(out)
	case o.now >= q.probedAt+proofPeriod:
		o.probeForQueue(out)
	}
}

// becomeLeaf gives up all neighbours. It closes their connections, so that they do not go on polling it.
func (o *Overlay) becomeLeaf(out *step.Effects) {
	if isRelapse := o.leftAt != 0 && o.now < o.leftAt+timing.LeafRotation; isRelapse { // the mesh's usual traffic may be too much
		o.linger = min(2*o.linger, timing.LeafStay)
	} else { // leaving and rejoining cost a dozen frames in each space
		o.linger = time.Duration(len(o.views)) * timing.LeafLinger
	}
	o.isLeaf, o.leafSince, o.queuedAt, o.queue = true, o.now, o.now, queueWatch{}
	o.enter(calm)
	out.Note(step.NoteLeaf).N = 1
	var former []*Link
	for _, v := range o.views {
		for _, w := range v.requests {
			former = append(former, w.link)
		}
		v.requests = nil
		v.adoptBridges()
	}
	for _, l := range o.links {
		if len(l.active) > 0 || o.isAnchor(l.Peer) && l.usesViews {
			former = append(former, l)
		}
	}
	for _, l := range former {
		o.dismiss(l, out)
	}
}

// dismiss ends a link's part in the mesh. The link stays open only if the leaf needs it.
func (o *Overlay) dismiss(l *Link, out *step.Effects) {
	if o.Link(l.Conn) != l {
		return
	}
	isKept := len(l.bridged) > 0 || o.Pinned(l) || o.isStreaming(l)
	for _, space := range slices.Clone(l.active) {
		v := o.view(space)
		if isKept {
			v.sendLeave(l, out)
		}
		v.removeActive(l, out)
		v.learn([]step.Addr{l.Peer}, nil)
	}
	if !isKept && !o.needed(l) {
		o.closeLink(l, false, out)
	}
}

// isStreaming reports whether a link carries a catch-up, a file or a call.
func (o *Overlay) isStreaming(l *Link) bool {
	return o.isRecent(l.StreamedAt) || l.paths.down != nil && !l.paths.down.IsIdle()
}

// rejoin asks the bridges to become neighbours, since their connections are open, and then fills the views as usual.
func (o *Overlay) rejoin(out *step.Effects) {
	o.isLeaf, o.leftAt, o.queue = false, o.now, queueWatch{}
	o.enter(calm)
	out.Note(step.NoteLeaf)
	for _, v := range o.views {
		v.refusals, v.misses, v.pausedUntil = 0, 0, 0
		for _, l := range slices.Clone(v.bridges) {
			v.removeBridge(l)
			v.request(l.Peer, neighbourRequest{urgent: true, outbound: true}, out)
		}
	}
	o.fill(out)
}
