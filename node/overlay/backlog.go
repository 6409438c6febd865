package overlay

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
)

// backlog is what the layers have reported of many operations that wait to cross the node's link. It is forgotten after
// timing.LeafLinger without a report.
type backlog struct {
	busySince, busyAt time.Duration // since when the node has worked on one without a pause, and when it last did
	unstoredAt        time.Duration // when many of its own writes last waited for receipts
	storedAt          time.Duration // when a peer last stored one of those
}

// NoteBacklog records that many operations are waiting to cross the node's link, and that the node is working on them.
func (o *Overlay) NoteBacklog() {
	if !o.hasBacklog() {
		o.busySince = o.now
	}
	o.busyAt = o.now
}

// NoteUnstored records that many of the node's own writes have been waiting for receipts for a while.
func (o *Overlay) NoteUnstored() { o.unstoredAt = o.now }

// NoteStored is NoteBacklog for the node's own writes, of which a peer has stored one.
func (o *Overlay) NoteStored() {
	o.NoteBacklog()
	o.storedAt = o.now
	if o.Pace().Chained {
		o.access.up.AssumeSlow(o.now)
	}
}

// IsStoring reports whether the node is a leaf whose backlog of writes is being stored, so that others must get them from those peers.
// That ends if the peers have got every request and still give no receipt, since they may need to pull the writes' ancestors.
func (o *Overlay) IsStoring() bool {
	return o.isLeaf && o.isRecent(o.storedAt) && o.Pace().OneRequester && !o.access.up.WritesWaitElsewhere()
}

// isDraining reports whether the node has been busy with a backlog for a while, and its own writes are still not stored. A fast link
// would have carried them by now.
func (o *Overlay) isDraining() bool {
	return !o.cfg.Static && o.hasBacklog() && o.now >= o.busySince+proofPeriod && o.isRecent(o.unstoredAt)
}

func (o *Overlay) hasBacklog() bool { return o.isRecent(o.busyAt) }

func (o *Overlay) isRecent(at time.Duration) bool { return at != 0 && o.now < at+timing.LeafLinger }
