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
}

// Pace is what the layers give up to spare a slow link. Each field trades a delay for fewer copies, and the zero value gives up nothing.
// The layers act on these fields, and leave it to Access.Pace to decide what counts as slow.
type Pace struct {
	Patience     time.Duration // the silence after which a request goes again or elsewhere; 0 leaves that to its layer
	StartsGently bool          // a pull asks for small packs at first
	OneRequester bool          // a backlog is supplied to one peer at a time
	OnePull      bool          // nothing is requested beside an open pull, which may bring it too
	InOrder      bool          // a write round is not repeated while an earlier one is open
	NoSpares     bool          // a write goes only to as many peers as it needs, and to others only if those fail
	Chained      bool          // a backlog of writes goes to one beacon, from which the others fetch it
	OneCopy      bool          // a file goes to one host, and neither files nor writes change their recipient soon
	NoRivals     bool          // pulls that have begun yield to the one furthest ahead, and writes that advance get no spare requests
}

// Pace returns what the layers must give up for the link.
func (a *Access) Pace(s Signs, now time.Duration) Pace {
	p := Pace{OneCopy: a.hasLimit(now), Chained: a.isOutrun(), OneRequester: s.IsDraining, InOrder: s.IsDraining, NoRivals: s.IsDraining}
	switch a.mode {
	case Leaf:
		p.OnePull, p.InOrder, p.NoSpares = true, true, true
		fallthrough
	case Suspect:
		p.Patience, p.StartsGently, p.OneRequester = timing.LongestSilence, true, true
	}
	return p
}
