package overlay

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A peer can fill a slow link with useless frames, far below the rate limits that protect the CPU. A leaf therefore
// disconnects such a peer, and has no connection with it for a while.

const (
	packetOverhead = 100 // bytes of headers, roughly; the acknowledgement of a packet has as many
	wasteByteCost  = time.Second / 500
	wasteBurst     = (32 << 10) * wasteByteCost
	banPeriod      = timing.LongestWait
)

// waste is what a node remembers of a peer's useless frames.
type waste struct {
	wastedBytes bucket
	isWasteful  bool // it is to be banned once its frame is handled
	bannedUntil time.Duration
}

// NoteBroadcast charges a peer for a copy that it has pushed to a leaf. What a former neighbour had sent may arrive for a while.
func (o *Overlay) NoteBroadcast(l *Link, bytes int) {
	if l.since > o.leafSince || o.now >= o.leafSince+timing.LongestWait {
		o.NoteWaste(l, bytes)
	}
}

// NoteWaste charges a peer for bytes that a leaf has not asked for, and cannot use yet.
func (o *Overlay) NoteWaste(l *Link, bytes int) {
	if o.isLeaf && !o.chargeWaste(l, bytes) {
		l.isWasteful = true
	}
}

// NoteMalformed charges a peer for a frame that no honest node sends. The acknowledgements of such frames can keep all requests
// from leaving, and then no answer proves a queue. So a late probe is enough.
func (o *Overlay) NoteMalformed(l *Link, bytes int) {
	if !o.chargeWaste(l, bytes) && o.mode() != flow.Mesh {
		l.isWasteful = true
	}
}

// chargeWaste reports whether some bytes are within a peer's allowance.
func (o *Overlay) chargeWaste(l *Link, bytes int) bool {
	return l.wastedBytes.spend(o.now, time.Duration(bytes+packetOverhead)*wasteByteCost, wasteBurst)
}

// BanIfWasteful must be called after every packet. It closes the link if its peer has exceeded its allowance.
func (o *Overlay) BanIfWasteful(l *Link, out *step.Effects) {
	if !l.isWasteful || o.Link(l.Conn) != l {
		return
	}
	l.isWasteful = false
	l.bannedUntil = o.now + banPeriod
	noteDropped(l, "useless frames on a slow link", 0, out)
	o.closeLink(l, false, out)
}

func (o *Overlay) isBanned(p step.Addr) bool {
	for _, b := range o.retainedBudgets {
		if b.peer == p {
			return o.now < b.bannedUntil
		}
	}
	return false
}
