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

// Pace is what the layers give up to spare a slow link. Each field trades a delay for fewer copies, and the zero value gives up nothing.
type Pace struct {
	Patience     time.Duration // the silence after which a request goes again or elsewhere; 0 leaves that to its layer
	StartsGently bool          // a pull asks for small packs at first
	OneRequester bool          // a backlog is supplied to one peer at a time
	OnePull      bool          // nothing is requested beside an open pull, which may bring it too
	InOrder      bool          // a write round is not repeated while an earlier one is open
	NoSpares     bool          // a write goes only to as many peers as it needs, and to others only if those fail
}

// Pace returns the pace of a node in this mode. It is draining while a backlog of its own writes has long been crossing the link:
// the windows then keep the queue too short for any other verdict.
func (m Mode) Pace(isDraining bool) Pace {
	return [modes]Pace{
		Mesh:    {OneRequester: isDraining, InOrder: isDraining},
		Suspect: {Patience: timing.LongestSilence, StartsGently: true, OneRequester: true, InOrder: isDraining},
		Leaf:    {Patience: timing.LongestSilence, StartsGently: true, OneRequester: true, OnePull: true, InOrder: true, NoSpares: true},
	}[m]
}
