package voting

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
)

// Each of a round's three messages is stored before it is sent, and may have to wait for the commit before it.
const (
	commitsPerRound    = 6
	commitsPerProposal = 3 // its own two, and one of the operations that it covers
)

// lastGrowingRound limits the timeout to about five minutes.
const lastGrowingRound = 300

// roundTimeout returns for how long a voter stays in a round. It allows for the voter's own disk at once, and grows for the
// sake of slower disks and links of others.
func roundTimeout(round uint64, diskLatency time.Duration) time.Duration {
	growth := time.Duration(min(round, lastGrowingRound)) * timing.VoteRound / 2
	return max(timing.VoteRound, commitsPerRound*diskLatency) + growth
}

// lateRounds counts the rounds of one height that this voter left too early, since a peer's prevote for them arrived afterwards.
//
// The steady growth of roundTimeout takes many minutes to allow for a link of seconds that loses packets. A faster one would also
// apply to rounds that fail for other reasons, and then delay the first round after a fault.
type lateRounds struct {
	count int
	next  uint64 // the first round that may still count
}

// note takes a peer's votes while this voter is in some round.
func (l *lateRounds) note(votes *Votes, round uint64) {
	if votes.Prevote != nil && l.next <= votes.Round && votes.Round < round {
		l.count++
		l.next = round
	}
}

// stretch doubles a timeout for each late round but the first, which a single pause explains.
func (l *lateRounds) stretch(timeout time.Duration) time.Duration {
	const mostDoublings, longest = 5, time.Minute
	doublings := min(max(l.count-1, 0), mostDoublings)
	return max(timeout, min(timeout<<doublings, longest))
}

// diskTimer measures the commits of votes, of which one is in flight at a time.
type diskTimer struct {
	isRunning      bool
	beganAt        time.Duration
	last, previous time.Duration
}

func (d *diskTimer) begin(now time.Duration) {
	d.isRunning = true
	d.beganAt = now
}

func (d *diskTimer) end(now time.Duration) {
	if !d.isRunning {
		return
	}
	d.isRunning = false
	d.previous = d.last
	d.last = now - d.beganAt
}

// latency returns the shorter of the last two commits, so that a single stall counts for nothing.
func (d *diskTimer) latency() time.Duration { return min(d.last, d.previous) }
