package overlay

import (
	"maps"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// callerMemory is how long an offer is remembered after its last answered copy. It outlasts the set-up of a connection.
const callerMemory = 30 * time.Second

// callers tracks which offers have become connections. An offer arrives on several routes, and each copy is answered
// because any route may drop the answer. Once the connection is up, further answers would only load the slowest routes.
type callers map[step.Addr]*caller

// caller is a peer that recently sent a verified offer.
type caller struct {
	offer     offerID
	ambiguous bool // it has other offers open, and a ConnUp does not say which one it ends
	connected bool // offer has become a connection; never set if ambiguous
	expires   time.Duration
}

// onOffer records an offer that is about to be answered.
func (cs callers) onOffer(id offerID, now time.Duration) {
	c := cs[id.peer]
	if c == nil || c.connected {
		c = &caller{offer: id}
		cs[id.peer] = c
	}
	c.ambiguous = c.ambiguous || c.offer != id
	c.expires = now + callerMemory
}

func (cs callers) onConnUp(in *step.ConnUp) {
	if c := cs[in.Peer]; c != nil && !in.Dialed {
		c.connected = !c.ambiguous
	}
}

// isConnected reports whether an offer is known to have become a connection.
func (cs callers) isConnected(id offerID) bool {
	c := cs[id.peer]
	return c != nil && c.connected && c.offer == id
}

func (cs callers) expire(now time.Duration) {
	maps.DeleteFunc(cs, func(_ step.Addr, c *caller) bool { return now >= c.expires })
}
