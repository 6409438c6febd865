package flow

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
)

// Mode is the overlay's verdict on the node's own link. It selects the gates of each Class, and the Pace.
type Mode uint8

// The modes.
const (
	Mesh    Mode = iota // nothing says that the link is too slow for the mesh
	Suspect             // all peers answer late; what goes to many of them now would still be queued once the node is a leaf
	Leaf                // the node has left the mesh
	modes               // their number
)

// SetMode records the overlay's verdict.
func (a *Access) SetMode(m Mode) { a.mode = m }

// Signs are what the overlay knows of the link besides its Mode.
type Signs struct {
	// IsDraining says that a backlog of the node's own writes has long been crossing the link. The windows then keep the queue too short
	// for any other verdict.
	IsDraining bool

	// IsChosen says that the node is a leaf by its configuration, and not because of a queue. Its link may be fast, and its peers may
	// all be leaves that have no other source. So it makes none of them wait for its turn until the link has been slow.
	IsChosen bool
}

// Pace is what the layers give up to spare a slow link. Each field trades a delay for fewer copies, and the zero value gives up nothing.
// The layers act on these fields, and leave it to Access.Pace to decide what counts as slow.
type Pace struct {
	Patience     time.Duration // the silence after which a request goes again or elsewhere; 0 leaves that to its layer
	StartsGently bool          // a pull asks for small packs at first
	OneRequester bool          // a backlog is supplied to one peer at a time
	OneDial      bool          // the spaces of a leaf take turns in dialling their bridges
	OnePull      bool          // nothing is requested beside an open pull, which may bring it too
	InOrder      bool          // a write round is not repeated while an earlier one is open
	NoSpares     bool          // a write goes only to as many peers as it needs, and to others only if those fail
	Chained      bool          // a backlog of writes goes to one beacon, from which the others fetch it
	OneCopy      bool          // a file goes to one host, and neither files nor writes change their recipient soon
	LongFetches  bool          // a download without progress gives up as late as it may
	NoRivals     bool          // pulls that have begun yield to the one furthest ahead, and writes that advance get no spare requests
}

// Pace returns what the layers must give up for the link.
func (a *Access) Pace(s Signs, now time.Duration) Pace {
	p := Pace{OneCopy: a.hasLimit(now), Chained: a.isOutrun(now), OneRequester: s.IsDraining, InOrder: s.IsDraining, NoRivals: s.IsDraining}
	if a.mode != Mesh {
		isProven := !s.IsChosen || p.OneCopy
		p.Patience, p.StartsGently = timing.LongestSilence, true
		p.OneRequester, p.OneDial, p.LongFetches = isProven || s.IsDraining, isProven, isProven
	}
	if a.mode == Leaf {
		p.OnePull, p.InOrder, p.NoSpares = true, true, true
	}
	return p
}
