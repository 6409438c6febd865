package module

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Host is what a node offers to an application: it can read a space, write operations to it and reply to the client.
// Authorization, encryption, storage and replication of the operations are the node's business.
type Host interface {
	Reader
	Writer
	Replier

	// Subscribe adds a subscription. It calls render now, and again soon after any space changes, and shows the view
	// whenever render reports a change. It fails if the node has too many subscriptions.
	Subscribe(request uint64, render func() (view any, changed bool)) error
	// OnChange registers a function that is called soon after any space changes, when the graphs' watches are up to
	// date. It is for modules that manage and limit their own subscriptions.
	OnChange(refresh func(*step.Effects))
	// ManagedElsewhere returns how many such subscriptions other instances of the modules serve for the same node. They count
	// towards the limit, because they may be handed over.
	ManagedElsewhere() int
	// OnEnd registers a function that is called if the client ends the subscription that a request began.
	OnEnd(request uint64, release func())
	// RefreshWithin has the subscriptions rendered again within a time, even if no space changes.
	RefreshWithin(time.Duration)
	// Shared returns the place in which package kit keeps what all applications share, until the node restarts.
	Shared() *any
	// Effects returns the effects of the current step, which must not be kept beyond it.
	Effects() *step.Effects
}

// Reader reads the node's replica of a space.
type Reader interface {
	// Identity returns the key of the user who is signed in, or the zero key.
	Identity() op.Key
	// Role returns that user's role in a space.
	Role(*journal.Log) op.Role
	// Schema returns the highest schema that the node's release knows.
	Schema() uint64
	// Wall returns the wall clock, as the time since the Unix epoch. It may be wrong, and may jump.
	Wall() time.Duration
	// SharedWall is Wall or, if that is far from the clocks of most neighbours, their median.
	SharedWall() time.Duration
	// Graph returns the current state of a space. Modules must not apply operations to it.
	Graph(*journal.Log) *graph.Graph
	// Pending returns the node's own operations that are signed but not yet committed. The graph does not reflect them,
	// but the next operation depends on them. In a sealed space, decrypting them adds to the step's cost.
	Pending(*journal.Log) []*op.Operation
}

// Writer writes operations.
type Writer interface {
	// Author authorizes, signs and commits an operation in the request's space. If it returns nil, the node sends the
	// replies: accepted and later durable, or a denial if the commit fails. It fails if the domain rules forbid the draft.
	Author(Request, op.Draft) error
}

// Clock gives a module the time, and timers. A node's host has it, but not the one that serves a view to a tool.
type Clock interface {
	// Now returns the monotonic time.
	Now() time.Duration
	// After calls fire in a later step, unless the node restarts first. It cannot be cancelled. Traces show
	// the name, which is lower-case words joined by hyphens.
	After(name string, delay time.Duration, fire func())
	// AfterWall is After for a delay that may pass on either clock. Only the wall clock goes on while the machine sleeps.
	AfterWall(name string, delay time.Duration, fire func())
}

// Replier replies to requests.
type Replier interface {
	// Show replies with a view, encoded as deterministic CBOR. It panics if the view cannot be encoded.
	Show(request uint64, view any)
	// Deny denies a request whose handler has already returned.
	Deny(request uint64, reason error)
}
