package convergence

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Some runs never become quiet, since the participants of a call keep renewing their leases. The last view of a subscription
// must then be that of one of the states which its host had during the last model.ViewRefreshDelay.

// maxRecentStates is the most states of that period on which a view is tried.
const maxRecentStates = 16

// recentOp is an operation that a host has applied.
type recentOp struct {
	at time.Duration
	op *model.Operation // nil if the history did not know it

	changesCopy bool        // the host has only changed its copy of the operation
	lacked      model.Lacks // before that
}

// recordRecent keeps the operations that a host has applied within the refresh delay.
func (c *Checker) recordRecent(e *sim.Event, o *model.Operation) { c.addRecent(e, recentOp{op: o}) }

// recordPayloads records that a host has said which payloads of an operation it lacks.
func (c *Checker) recordPayloads(e *sim.Event, o *model.Operation) {
	last := len(c.recent[e.Host]) - 1
	if last < 0 || !c.recent[e.Host][last].changesCopy || c.recent[e.Host][last].at != e.Key.At { // views show a step's changes together
		lacks := c.History.LacksOf(e.Host)
		c.addRecent(e, recentOp{op: o, changesCopy: true, lacked: lacks[:len(lacks)-1]})
	}
}

func (c *Checker) addRecent(e *sim.Event, x recentOp) {
	x.at = e.Key.At
	recent := c.recent[e.Host]
	for len(recent) > 0 && recent[0].at+model.ViewRefreshDelay <= e.Key.At {
		recent = recent[1:]
	}
	recent = append(recent, x)
	if oldest := len(recent) - maxRecentStates - 1; oldest >= 0 && isBurst(recent[oldest:]) {
		recent = slices.Delete(recent, oldest, oldest+1) // recentStates gives up before it gets there
	}
	c.recent[e.Host] = recent
}

// isBurst reports whether all entries add an operation to the same space, as at a boot.
func isBurst(entries []recentOp) bool {
	for _, x := range entries {
		addsOp := x.op != nil && x.op.Space != nil && !x.changesCopy
		if !addsOp || x.op.Space != entries[0].op.Space {
			return false
		}
	}
	return true
}

// recentStates returns what a replica had applied during the refresh delay before a time, newest first. It returns nil if
// that is not known, or if there are too many states.
func (c *Checker) recentStates(k model.Replica, at time.Duration) []model.Applied {
	states := []model.Applied{c.History.AppliedBy(k.Host, k.Space.ID)}
	for _, x := range slices.Backward(c.recent[k.Host]) {
		switch {
		case x.at+model.ViewRefreshDelay <= at:
			return states
		case x.op == nil || len(states) == maxRecentStates:
			return nil
		case x.changesCopy:
			before := states[len(states)-1]
			before.Lacks = x.lacked
			states = append(states, before)
		case x.op.Space == k.Space:
			before := states[len(states)-1]
			before.Numbers = slices.Clone(before.Numbers)
			before.Numbers.Remove(x.op.Number)
			states = append(states, before)
		}
	}
	return states
}

// checkRecentViews checks the subscriptions to projections of a replica whose views need not show its newest operations yet.
func (c *Checker) checkRecentViews(at time.Duration, k model.Replica, subscriptions []*model.Request) {
	newest, _ := c.referenceGraph(k)
	states := c.recentStates(k, at)
	if newest == nil || states == nil || len(states[0].Unknown) > 0 {
		c.skipSubscriptions(subscriptions, skipNotRefreshed)
		return
	}
	scenes := []func() *apps.Scene{func() *apps.Scene { return c.subscriberScene(at, k.Host, newest) }}
	for _, applied := range states[1:] {
		var graph *views.Graph // built when a view first needs it
		scenes = append(scenes, func() *apps.Scene {
			if graph == nil {
				graph, _ = c.graphAt(subscriptions[0], c.History.SignedIn(k.Host), applied, new(*model.OpSet))
			}
			return c.subscriberScene(at, k.Host, cmp.Or(graph, newest))
		})
	}
	for _, r := range subscriptions {
		c.count.subscriptions++
		c.projectionOf(r).CheckRecentView(at, r, scenes, r.LastView)
	}
}
