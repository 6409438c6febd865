package flow

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
)

// Calls and carets need a far shorter queue than the windows keep. This file measures what their gates in classes.go need.

const (
	// callQueue is the queue that files may add to a call, beyond one chunk. It is the margin of a listener's jitter buffer. It
	// must not be 0, since it is also the headroom by which the files' window finds a higher rate.
	callQueue = 80 * time.Millisecond

	// rampChunks is how many chunks must pass without raising the rate by rampGrowth before the link counts as full. Fewer may
	// all have waited for one retransmission, and a smaller rise is noise.
	rampChunks = 8
	rampGrowth = 16 // one part of so many

	// caretQueue is the delay beyond a path's fastest answer that counts as a queue. All neighbours of a slow host fill its link
	// until they notice, so the queue grows to several times this.
	caretQueue = 100 * time.Millisecond

	// queueMemory is for how many times its length a queue keeps traffic off a path. With a shorter pause, the first frames of a
	// dozen neighbours would renew the queue before it has gone.
	queueMemory = 8
)

// linkBudget is the budget's state for one direction of the node's link.
type linkBudget struct {
	hasCall    bool
	fileRate   int64 // the highest within rateMemory, in bytes per second
	fileRateAt time.Duration
	flatChunks int // since fileRate last grew by rampGrowth
}

// pathBudget is the budget's state for one path.
type pathBudget struct {
	lastProbe, earlierProbe time.Duration // the delays of the last two probes
	probedAt                time.Duration // when the last was answered
}

// SetCall records whether the node takes part in a call.
func (a *Access) SetCall(hasCall bool) { a.budget.hasCall = hasCall }

// HasCall reports whether the node takes part in a call. Each chunk must then be a request of the kind Block, also one that is pushed.
func (a *Access) HasCall() bool { return a.budget.hasCall }

// NoteVoice records that a frame of the class Voice uses the path.
func (p *Path) NoteVoice(now time.Duration) { p.voiceAt = now }

// carriesVoice reports whether the next frame of voice may take the path. In a call that may follow any pause.
func (p *Path) carriesVoice(now time.Duration) bool {
	return p.voiceAt != 0 && (p.access.budget.hasCall || now < p.voiceAt+timing.LongestSilence)
}

// updateBudget takes the answer to a request.
func (p *Path) updateBudget(r *Request, delay, now time.Duration) {
	switch r.key.Kind {
	case Block:
		if r.bytes > smallBytes {
			p.access.budget.measureFiles(rateOf(p.access.delivered-r.delivered, delay), now)
		}
	case Probe:
		p.budget = pathBudget{lastProbe: delay, earlierProbe: p.budget.lastProbe, probedAt: now}
	}
}

// measureFiles takes the rate at which a chunk, and those under way with it, have passed.
func (b *linkBudget) measureFiles(rate int64, now time.Duration) {
	if now >= b.fileRateAt+rateMemory {
		b.fileRate = 0
	}
	b.flatChunks++
	if rate > b.fileRate+b.fileRate/rampGrowth {
		b.flatChunks = 0
	}
	if rate >= b.fileRate {
		b.fileRate, b.fileRateAt = rate, now
	}
}

// fitsBesideCall reports whether a call leaves room for another chunk on the path. The chunks on all paths share one window: what
// the link carries in a round trip and callQueue. It always allows one.
//
// The window follows the highest recent rate, and not the latest. Otherwise each retransmission, and each slow peer, would shrink it
// on a link that has room. An overdue chunk does not count, or a dead peer would stop all files until the call ends.
//
// A new connection needs up to three round trips for a chunk, and speeds up only while more data waits. So the window allows for
// three until the rate stops growing. With one, a long, fast path would never get beyond a single chunk.
func (p *Path) fitsBesideCall(now time.Duration) bool {
	a := p.access
	if !a.budget.hasCall {
		return true
	}
	underWay := 0
	for _, q := range a.busy {
		for i := range q.pending {
			if r := &q.pending[i]; r.key.Kind == Block && !r.IsOverdue(timing.Retry, now) {
				underWay += r.bytes
			}
		}
	}
	allowed := p.leastDelay + callQueue
	if a.budget.flatChunks < rampChunks {
		allowed += 2 * p.leastDelay
	}
	return underWay <= smallBytes || transferTime(underWay, max(a.budget.fileRate, MinRate)) < allowed
}

// answersWithin reports whether recent probes take less than a round trip and a queue. Other requests do not count, since their
// answers also wait for a disk or for missing operations. A short wait must show twice in a row: one retransmission looks the same,
// and a pause after each would keep most carets off a fast link that loses packets.
func (p *Path) answersWithin(roundTrip, queue, now time.Duration) bool {
	b := &p.budget
	waited := b.lastProbe - roundTrip
	isProven := waited >= queueTarget || min(waited, b.earlierProbe-roundTrip) >= queue
	if isProven && now < b.probedAt+min(queueMemory*waited, timing.LongestSilence) {
		return false
	}
	return !slices.ContainsFunc(p.pending, func(r Request) bool { return r.key.Kind == Probe && now >= r.sentAt+roundTrip+queue })
}

// IsPollDue reports whether a space without news may be polled in a period, given the last one in which it was. The spaces of
// a connection take turns by their indexes, one in each period. With more than longest spaces several share a turn, so that none
// waits for more periods than that.
func IsPollDue(index, spaces, longest, last, period int) bool {
	cycle := min(spaces, longest)
	return (period+index)/cycle > (last+index)/cycle
}
