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
