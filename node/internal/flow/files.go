package flow

import "time"

// Files get what operations leave of a slow uplink. They go to one peer at a time, since a whole copy can be passed on and many
// parts cannot.

const (
	reservation = 8 * time.Second  // a peer that was turned away comes back within this time
	turnPause   = 6 * time.Second  // between two chunks, which ends a peer's turn
	longestTurn = 30 * time.Second // while others wait
)

// fileShare decides which chunks may use a slow link.
type fileShare struct {
	reservedUntil time.Duration // for operations

	holder              *Path // of the turn; may be nil
	turnSince, lastSend time.Duration
}

// Reserve records that operations wait for a slow link. Files then leave it to them for a while.
func (a *Access) Reserve(now time.Duration) {
	if a.hasLimit(now) {
		a.files.reservedUntil = now + reservation
	}
}

// IsReserved reports whether operations have just had to wait for the link.
func (a *Access) IsReserved(now time.Duration) bool { return now < a.files.reservedUntil }

// TakeChunk reports whether a chunk of a file may be pushed now.
func (p *Path) TakeChunk(now time.Duration) bool {
	a, f := p.access, &p.access.files
	if p.IsBackedUp(now) || a.IsReserved(now) {
		return false
	}
	isTaken := f.holder != nil && now < f.lastSend+turnPause && now < f.turnSince+longestTurn
	switch {
	case !isTaken:
		f.holder, f.turnSince, f.lastSend = p, now, now
	case f.holder == p:
		f.lastSend = now
	case a.IsCongested(now):
		return false
	}
	return true
}
