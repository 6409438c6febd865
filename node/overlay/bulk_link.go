package overlay

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A bulk link is a second connection to a peer, for chunks that must keep off the one with voice. Only the end that has dialled it
// knows that, since each direction has its own congestion window. To the peer it is a duplicate, which every release accepts.

// BulkLink returns the bulk link that goes with a link, or nil while that is being opened. If there is none to be had, it returns the
// link itself: a file that never arrives is worse than gaps in a call. A bulk link is closed like any other once it is idle.
func (o *Overlay) BulkLink(l *Link, out *step.Effects) *Link {
	l.isBulk = false // it may have become the only link, and so got the voice
	switch i := slices.IndexFunc(o.links, func(k *Link) bool { return k.Peer == l.Peer && k.isBulk }); {
	case i >= 0 && o.links[i].Version != 0:
		o.links[i].lastUsed, l.bulkDials = o.now, 0 // only a dial that fails delays the next
		return o.links[i]
	case i >= 0:
		return nil
	case len(o.links) >= o.cfg.Degree || !l.bulkDials.take(o.now, timing.LongestWait, 1):
		return l
	}
	o.addLink(&Link{Conn: o.cfg.Dialer.Dial(l.Peer, out), Peer: l.Peer, dialed: true, isBulk: true})
	return nil
}
