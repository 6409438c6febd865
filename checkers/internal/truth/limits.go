package truth

import (
	"math"
	"time"
)

// TimerSlack is how late a timer may fire while Byzantine peers flood the host's input queue.
const TimerSlack = time.Second

// BroadcastFigures are the broadcast parameters of hosts that run release 3.
type BroadcastFigures struct {
	Strategy string        // the cost of flood and plumtree is checked exactly
	Timeout  time.Duration // an announced operation is requested after this long
	Batch    time.Duration // announcements are batched for this long
	Small    int           // operations up to this many bytes are sent before larger ones
}

// SlowRate is the highest rate of a slow link, in bit/s.
const SlowRate = 1e6

// Forever is later than any time in a run.
const Forever = time.Duration(math.MaxInt64)

// PullFigures are the limits of set reconciliation, from protocol 3 on.
type PullFigures struct {
	Cells  int // sketch cells in one pull
	Rounds int // frames that carry those cells
	Served int // pulls served to one peer in each NodeFigures.CatchUp
	Idle   int // gossip periods between two comparisons with a neighbour that has the same operations
}
