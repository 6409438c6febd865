package flow

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
)

// Files get what operations leave of a slow uplink. On the slowest they go to one peer at a time, since a whole copy can be passed on and many
// parts cannot.

const (
	reservation = 8 * time.Second  // a peer that was turned away comes back within this time
	turnPause   = 6 * time.Second  // between two chunks, which ends a peer's turn
	longestTurn = 30 * time.Second // while others wait
	turnBreak   = 8 * time.Second  // one of those gets a chunk at this interval, or its download would give up

	leastShare = 6      // files always get one part of so many, or their downloads would give up
	turnRate   = 20_000 // in bytes per second; a faster link serves several peers in time
)

// fileShare decides which chunks may use a slow link.
type fileShare struct {
	reservedUntil time.Duration // for operations
	chunkAt       time.Duration // when the last chunk was sent
	chunkBytes    int

	holder              *Path // of the turn; may be nil
	turnSince, lastSend time.Duration
	brokenAt            time.Duration // when a chunk last went to another peer during a turn
}

// Reserve records that operations wait for a slow link. Files then leave it to them for a while.
func (a *Access) Reserve(now time.Duration) {
	if a.hasLimit(now) {
		a.files.reservedUntil = now + reservation
	}
}

// HoldsUpFiles reports whether the link itself explains a wait for a chunk: it is full, or operations have just had to wait for it.
func (a *Access) HoldsUpFiles(now time.Duration) bool {
	return now < a.files.reservedUntil || a.isCongested(now)
}

func (f *fileShare) isTaken(now time.Duration) bool {
	return f.holder != nil && now < f.lastSend+turnPause && now < f.turnSince+longestTurn
}

func (a *Access) takesTurns(now time.Duration) bool { return a.isCongested(now) && a.limit < turnRate }

// hasTurn reports whether no other path has the link to itself.
func (p *Path) hasTurn(now time.Duration) bool {
	f := &p.access.files
	return !f.isTaken(now) || f.holder == p || !p.access.takesTurns(now) || now >= max(f.turnSince, f.brokenAt)+turnBreak
}

// NoteChunk records that a chunk of a file uses the path, which must allow Chunks.
func (p *Path) NoteChunk(bytes int, now time.Duration) {
	a, f := p.access, &p.access.files
	switch {
	case !f.isTaken(now):
		f.holder, f.turnSince, f.lastSend = p, now, now
	case f.holder == p:
		f.lastSend = now
	case a.takesTurns(now):
		f.brokenAt = now
	}
	f.chunkAt, f.chunkBytes = now, bytes
}

// isShareDue reports whether a chunk may go although the link is reserved. The pause follows the rate that is known now, since the
// last chunk may have been the first to show it. The limit is a peak, which a leaf's windows may not reach.
func (a *Access) isShareDue(now time.Duration) bool {
	return now >= a.files.chunkAt+leastShare*transferTime(a.files.chunkBytes, min(a.limit, max(a.rate, 2*MinRate)))
}

// hasLeftGap reports whether a downlink may be given another chunk.
//
// A leaf sends only a few operations for each answer, and those answers queue behind the chunks that it downloads. A full downlink would
// thus keep even a fast uplink idle. The node cannot tell which direction is the slow one, so while operations wait for its uplink it
// takes one chunk at a time, and pauses after each. That costs little if the uplink is slow, since a request waits longer than that.
func (a *Access) hasLeftGap(now time.Duration) bool {
	const gap = time.Second
	up := a.opposite
	if up == nil || up.mode != Leaf || now >= up.files.reservedUntil {
		return true
	}
	return a.awaited(timing.Retry, now) == 0 && now >= a.passedAt+gap
}

// IsFilledWithoutTurns reports whether a slow link, which is too fast for turns, is expected to stay busy until the
// caller next tries to send. A chunk that is held back then wastes none of it.
func (a *Access) IsFilledWithoutTurns(now time.Duration) bool {
	const nextTry = 50 * time.Millisecond
	if !a.hasLimit(now) || a.limit < turnRate {
		return false
	}
	w := &a.window
	unconfirmed := transferTime(int(min(w.sent-w.confirmed, maxWindow)), a.limit)
	hasLeft := now >= max(w.since, a.passedAt)+2*unconfirmed // those bytes wait at a slow peer, or their answer does
	return unconfirmed > w.least+nextTry && !hasLeft
}
