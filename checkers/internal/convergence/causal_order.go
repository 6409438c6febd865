package convergence

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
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
	*model.Operation
	saved time.Duration
}

// admits judges that a host takes in nothing before its causes (I5).
func (c *Checker) admits(e *sim.Event, o *model.Operation) {
	if o == nil || !o.Honest || !c.Truth.Host(e.Host).Honest || c.bundles.unsure[e.Host] {
		return
	}
	c.causality.admitted++
	held := c.bundles.held[holder{e.Host, decode.ToKey(o.Header.Space)}]
	for _, cause := range o.KnownParents {
		if !held.Has(cause.Number) {
			c.Fail(e.Key.At, e.ID(), "host %d takes in operation %s before %s, which it follows", e.Host, o, cause)
		}
	}
}

// saves judges that the logical clock of a host never goes back, whatever its wall clock does and however often its tab is opened,
// so that no write loses to an earlier one of its own (I6).
//
// A clock is one more than those of the causes, and nobody waits to write (VM-9). So a new chain is excused if it begins with an
// edit of an older version, or where the disk had lost or refused the earlier write or what that follows.
func (c *Checker) saves(e *sim.Event, o *model.Operation) {
	if o == nil || !o.Honest {
		return
	}
	k := holder{e.Host, decode.ToKey(o.Header.Space)}
	last, r := c.causality.latest[k], c.History.RequestByID[model.RequestID{Host: o.Host, ID: o.Request}]
	_, refused := c.CommitRefusedAt[e.Host]
	_, lost := c.DiskLostAt[e.Host]
	switch {
	case last.Operation == nil || o.Header.Clock > last.Header.Clock:
		c.causality.latest[k] = saving{o, e.Key.At}
		c.causality.later++
	case o.Chain != last.Chain && o.At <= last.saved: // somebody signed in anew while that was not accepted yet
	case o.Chain != last.Chain && r != nil && r.Version != nil, o.Life != last.Life && (refused || lost || c.Truth.DiskDamaged(e.Host, 0, e.Key.At)):
		c.causality.excused++
	default:
		c.Fail(e.Key.At, e.ID(), "the clock of host %d goes back: operation %s has %d, and its earlier %s has %d", e.Host, o, o.Header.Clock, last, last.Header.Clock)
	}
}
