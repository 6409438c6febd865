package truth

import (
	"math"
	"time"
)

// TimerSlack is for how long a host's timer may wait behind what liars flood it with.
const TimerSlack = time.Second

// BroadcastFigures are what hosts of kernel 3 were configured with.
type BroadcastFigures struct {
	Strategy string        // flood and plumtree have laws
	Timeout  time.Duration // what was announced is asked for after this long
	Batch    time.Duration // announcements are gathered for this long
	Small    int           // bytes up to which an operation goes before larger ones
}

const Forever = time.Duration(math.MaxInt64)

// PullFigures are the bounds of reconciliation from protocol 3 on.
type PullFigures struct {
	Cells  int // of a sketch in one pull
	Rounds int // frames in which they come
	Served int // pulls of one peer, in each CatchUp
	Idle   int // periods between two comparisons with a neighbour who holds the same
}
