package checkers

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// causality is what the laws of logical time are judged by, event by event.
type causality struct {
	latest   map[holder]saving // of those that a host signed and saved, the one with the greatest clock
	admitted int               // operations that came after their causes
	later    int               // own ones with a greater clock than all before them
	excused  int               // own ones that did not know of an earlier one
}

// saving is an own operation, and when it was on the disk.
type saving struct {
	*operation
	saved time.Duration
}

// admits judges that a host takes in nothing before its causes (I5).
func (c *convergence) admits(e *sim.Event, o *operation) {
	if o == nil || !o.honest || !c.truth.host(e.Host).Honest || c.bundles.unsure[e.Host] {
		return
	}
	c.causality.admitted++
	held := c.bundles.held[holder{e.Host, array(o.head.Space)}]
	for _, cause := range o.direct {
		if !held.has(cause.number) {
			c.fail(e.Key.At, e.ID(), "host %d takes in operation %s before %s, which it follows", e.Host, o, cause)
		}
	}
}

// saves judges that the logical clock of a host never goes back, whatever its wall clock does and however often its tab is opened,
// so that no write loses to an earlier one of its own (I6).
//
// A clock is one more than those of the causes, and nobody waits to write (VM-9). So a new chain is excused if it begins with an
// edit of an older version, or where the disk had lost or refused the earlier write or what that follows.
func (c *convergence) saves(e *sim.Event, o *operation) {
	if o == nil || !o.honest {
		return
	}
	k := holder{e.Host, array(o.head.Space)}
	last, r := c.causality.latest[k], c.book.asked[asking{o.host, o.request}]
	_, refused := c.refused[e.Host]
	_, lost := c.lost[e.Host]
	switch {
	case last.operation == nil || o.head.Clock > last.head.Clock:
		c.causality.latest[k] = saving{o, e.Key.At}
		c.causality.later++
	case o.chain != last.chain && o.at <= last.saved: // somebody signed in anew while that was not accepted yet
	case o.chain != last.chain && r != nil && r.version != nil, o.life != last.life && (refused || lost || c.truth.damaged(e.Host, 0, e.Key.At)):
		c.causality.excused++
	default:
		c.fail(e.Key.At, e.ID(), "the clock of host %d goes back: operation %s has %d, and its earlier %s has %d", e.Host, o, o.head.Clock, last, last.head.Clock)
	}
}
