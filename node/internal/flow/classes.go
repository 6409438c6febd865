package flow

import (
	"cmp"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/internal/wait"
)

// Class is a kind of traffic. A sender names its class and its path, and Wait says whether it may send.
type Class uint8

// The classes, the most urgent first. table argues their order.
const (
	Voice         Class = iota // and heartbeats
	Control                    // rights, and small frames that ask or answer
	TypedWrites                // the first requests for a write's receipts, while few writes wait
	BurstWrites                // the same, while many do
	RetriedWrites              // later requests, while few writes wait
	BacklogWrites              // the same, while many do
	SecondCopies               // of the only write round that a space may have open
	Rounds                     // other writes to beacons
	Pushes                     // of the broadcast
	ResumedPacks               // of a pull that is being answered, beside others
	Packs                      // of any other pull
	Inputs                     // requests for the data of a task, beyond the first
	ChunkRequests
	Chunks
	IdleRequests  // a keeper's for one chunk on a path that has none under way, beyond the shared window
	SpareRequests // for what another source owes already
	Carets
	classes // their number
)

// gate is a condition for sending, or a set of them. Wait tests them in this order, and check defines them.
type gate uint32

const (
	callWindow gate = 1 << iota
	shortBacklog
	unreserved
	answerGap
	fileTurn
	unblocked
	provenWindow
	slowWindow
	receiptWindow
	beaconWindow
	noQueue
	ampleRate
	ownWindow // from here on, a gate concerns only one path
	fittedWindow
	packWindow
	pushWindow
	fairWindow
	inputWindow
	promptProbes
	noVoice
)

// table returns the gates that each class must pass in each Mode.
//
// A node cannot reorder what it has sent: the queue before a slow link serves all connections in the order of arrival, and that of
// a downlink is not even on the sender's host. So a class goes first only if the later ones keep that queue short, and each row
// limits the queue that its class may add. The order follows what a delay costs:
//
//   - Voice is useless once it is late. Control frames are small, and their answers free the windows of all other classes.
//   - Until a write is stored elsewhere, one disk can lose it, and a user waits for it. A backlog must not delay the next typed one.
//   - Pushes and packs carry what other peers have too, so a delay loses nothing.
//   - A file is large, and useless without the operation that names it. It keeps a small share, or its download would give up.
//   - Spare requests only save time on an idle link, and the next caret replaces one that is dropped.
//
// The channels of one connection also share its congestion window, and take turns by whole messages. A single chunk there holds up
// voice for round trips, however fast the link is, so no window is small enough. The sender must find it another connection.
//
// A leaf's writes keep only to shared windows, since its own pulls would shrink those of its paths. Polls have no row: they get
// a fixed share (IsPollDue). The overlay adds the limits of a connection, which are its send credit and, for files, a jam.
func table() [classes][modes]gate {
	const backlog = unblocked | provenWindow
	always := func(g gate) [modes]gate { return [modes]gate{g, g, g} }
	return [classes][modes]gate{
		Voice:         {},
		Control:       {},
		TypedWrites:   {Mesh: fittedWindow, Suspect: fittedWindow},
		BurstWrites:   {Mesh: unblocked | fittedWindow, Suspect: slowWindow | fittedWindow, Leaf: receiptWindow},
		RetriedWrites: {Mesh: ownWindow, Suspect: ownWindow},
		BacklogWrites: {Mesh: backlog | ownWindow, Suspect: slowWindow | ownWindow, Leaf: receiptWindow},
		SecondCopies:  {Mesh: ownWindow, Suspect: ownWindow},
		Rounds:        {Mesh: ownWindow, Suspect: ownWindow, Leaf: beaconWindow},
		Pushes:        always(pushWindow),
		ResumedPacks:  always(packWindow),
		Packs:         always(backlog | packWindow),
		Inputs:        always(inputWindow),
		ChunkRequests: always(callWindow | answerGap | fairWindow),
		Chunks:        always(callWindow | shortBacklog | unreserved | fileTurn | noVoice),
		IdleRequests:  always(ampleRate),
		SpareRequests: always(noQueue),
		Carets:        always(promptProbes),
	}
}

// Wait returns why traffic of a class may not use the path now, or wait.None. It changes nothing.
func (p *Path) Wait(c Class, now time.Duration) wait.Reason {
	return p.firstClosed(table()[c][p.access.mode], now)
}

// Allows reports whether traffic of a class may use the path now.
func (p *Path) Allows(c Class, now time.Duration) bool { return p.Wait(c, now) == wait.None }

// Allows reports whether the gates that all paths share let a class pass.
func (a *Access) Allows(c Class, now time.Duration) bool {
	anyPath := Path{access: a}
	return anyPath.firstClosed(table()[c][a.mode]&(ownWindow-1), now) == wait.None
}

func (p *Path) firstClosed(gates gate, now time.Duration) wait.Reason {
	for ; gates != 0; gates &= gates - 1 {
		if isOpen, reason := p.check(gates&-gates, now); !isOpen {
			return reason
		}
	}
	return wait.None
}

// check reports whether a gate is open, and returns the reason that a sender states if it is not.
func (p *Path) check(g gate, now time.Duration) (isOpen bool, reason wait.Reason) {
	switch a := p.access; g {
	case callWindow:
		return p.fitsBesideCall(now), wait.CallBudget
	case shortBacklog: // data that can wait then does, even on an idle path
		return a.backlog(now) <= 2*queueTarget, wait.LinkBacklog
	case unreserved:
		return now >= a.files.reservedUntil || a.isShareDue(now), wait.OperationsFirst
	case answerGap:
		return a.hasLeftGap(now), wait.OperationsFirst
	case fileTurn:
		return p.hasTurn(now), wait.FileTurn
	case unblocked:
		return !a.IsBlocked(now), wait.SharedWindow
	case provenWindow:
		return a.awaited(timing.Retry, now) < a.window.proven(), wait.SharedWindow
	case slowWindow:
		return a.fitsSlowWindow(now), wait.SharedWindow
	case receiptWindow:
		return a.hasFewReceiptRequests() || a.fitsProvenWindow(now), wait.SharedWindow
	case beaconWindow:
		return a.fitsBeaconWindow(now), wait.SharedWindow
	case noQueue:
		return !a.IsSlow(now), wait.SharedWindow
	case ampleRate:
		const ample = 64 << 10 // bytes per second, at which one more chunk delays little
		return !a.knowsRate(now) || a.rate >= ample, wait.DownloadWindow
	case ownWindow:
		return !p.IsFull(now), wait.PathWindow
	case fittedWindow: // a path that has always kept up needs no room
		return !p.IsFull(now) || !p.isLimited(now) && !p.IsSilent(timing.Retry, now), wait.PathWindow
	case packWindow: // retransmissions look like a queue, and would shrink the window until the connection idles between two frames
		return !p.IsFull(now) || p.inFlight() < leastPackWindow, wait.PackWindow
	case pushWindow:
		return p.PushBytes(now) > 0, wait.PushWindow
	case fairWindow:
		return p.fitsFairWindow(now), wait.DownloadWindow
	case inputWindow:
		return !p.isLimited(now) || p.fitsFairWindow(now), wait.DownloadWindow
	case promptProbes: // the sender must follow each frame with a probe, unless one is under way
		return p.answersWithin(cmp.Or(p.leastDelay, PromptDelay), caretQueue, now), wait.PathWindow
	case noVoice:
		return !p.carriesVoice(now), wait.VoiceConnection
	}
	panic("flow: a gate without a condition")
}
