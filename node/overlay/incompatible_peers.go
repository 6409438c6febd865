package overlay

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// A peer without a common protocol is not dialled for a delay that doubles with each refusal. It may upgrade at any
// time, so the delay is capped, and ends as soon as the peer completes a handshake on a connection of its own.
const (
	incompatibleDelayMin = 5 * time.Second
	incompatibleDelayMax = 30 * time.Second
	maxIncompatible      = limits.IncompatiblePeers // peers remembered (I16)
)

// incompatiblePeer is a peer whose last Hello offered no protocol that this node accepts.
type incompatiblePeer struct {
	peer         step.Addr
	delay, until time.Duration
}

// onIncompatible reports a failed negotiation and postpones the next dial to the peer (VER-4). The peer needs no further
// frame to learn the reason: it has been sent this node's Hello, whose layout every release can read.
func (o *Overlay) onIncompatible(p step.Addr, theirs *wire.Hello, out *step.Effects) {
	ours := o.cfg.Versions.Hello(nil)
	if ours.Max < wire.V4 && ours.Min <= wire.V1 {
		return // releases 1 to 3 do neither, unless their minimum was raised
	}
	n := out.Note(step.NoteIncompatible)
	n.Peer, n.Data = p, []byte{theirs.Min, theirs.Max, ours.Min, ours.Max}
	if theirs.Min > ours.Max {
		n.Text = fmt.Sprintf("this node is too old: the peer speaks protocols %d to %d, and this node at most %d", theirs.Min, theirs.Max, ours.Max)
	} else {
		n.Text = fmt.Sprintf("the peer is too old: it speaks protocols %d to %d, and this node needs at least %d", theirs.Min, theirs.Max, ours.Min)
	}
	if o.avoids(p) {
		return // the peer dialled; its own retries do not lengthen the delay
	}
	delay := incompatibleDelayMin
	if i := o.incompatibleIndex(p); i >= 0 {
		delay = min(2*o.incompatible[i].delay, incompatibleDelayMax)
	}
	if o.forgetIncompatible(p); len(o.incompatible) == maxIncompatible {
		o.forgetIncompatible(slices.MinFunc(o.incompatible, func(a, b incompatiblePeer) int { return cmp.Compare(a.until, b.until) }).peer)
	}
	o.incompatible = append(o.incompatible, incompatiblePeer{p, delay, o.now + delay})
}

// avoids reports whether a peer must not be dialled, because it was recently incompatible, is banned, or is this node itself.
func (o *Overlay) avoids(p step.Addr) bool {
	i := o.incompatibleIndex(p)
	return i >= 0 && o.now < o.incompatible[i].until || o.isBanned(p) || p == o.cfg.Self && p != 0
}

func (o *Overlay) incompatibleIndex(p step.Addr) int {
	return slices.IndexFunc(o.incompatible, func(x incompatiblePeer) bool { return x.peer == p })
}

func (o *Overlay) forgetIncompatible(p step.Addr) {
	o.incompatible = slices.DeleteFunc(o.incompatible, func(x incompatiblePeer) bool { return x.peer == p })
}
