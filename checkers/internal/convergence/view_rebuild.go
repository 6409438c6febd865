package convergence

import (
	"bytes"
	"math"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// replicasPerSample is how many replicas have their views rebuilt at one sample.
const replicasPerSample = 2

// checkFinalViews checks the views of all replicas at the end.
func (c *Checker) checkFinalViews(s *model.Snapshot, end sim.End) {
	subscriptions := c.activeSubscriptions()
	for _, k := range s.Replicas {
		due := subscriptions[replicaID{k.Host, k.Space.ID}]
		if max(c.lastAppliedAt[k.Host], c.lastPayloadAt[k.Host])+model.ViewRefreshDelay > end.At {
			projected, others := c.splitSubscriptions(due)
			c.checkRecentViews(s.At, k, projected)
			c.checkLaggingViews(s.At, k, others)
			due = nil
		}
		c.checkViews(s.At, k, due, end.View)
	}
}

// checkSampledViews checks the views of a few of the replicas whose host applied an operation since the last sample, in
// rotation. It prefers replicas with a subscription whose latest view was rendered from all of their operations.
func (c *Checker) checkSampledViews(s *model.Snapshot, v sim.View) {
	subscriptions, left, before := c.activeSubscriptions(), replicasPerSample, c.count.subscriptions
	for _, preferred := range []bool{true, false} {
		for i := range s.Replicas {
			k := s.Replicas[(i+c.rotation)%len(s.Replicas)]
			if k.Set == nil || c.lastAppliedAt[k.Host] <= c.lastSampleAt {
				continue
			}
			all := subscriptions[replicaID{k.Host, k.Space.ID}]
			// A sign-in changes what the host may read in a sealed space, and the applications' views in any space. They
			// follow within the refresh delay.
			signedIn := min(c.History.SessionAt(k.Host, s.At).From, s.At)
			settled := func(r *model.Request) bool {
				if r.At > signedIn { // no view of it is from before
					return signedIn+model.ViewRefreshDelay <= s.At
				}
				return c.History.RefreshDeadline(k.Host, signedIn) <= s.At
			}
			quiet := c.History.RefreshDeadline(k.Host, c.lastAppliedAt[k.Host]) <= s.At
			payloadAt := c.lastPayloadAt[k.Host]
			showsPayloads := payloadAt == 0 || c.History.RefreshDeadline(k.Host, payloadAt) <= s.At
			current := func(r *model.Request) bool {
				if !showsPayloads {
					return false
				}
				if c.projectionOf(r) != nil { // most operations leave such a view as it is, so it gets no reply
					return settled(r) && (r.OpsKnown == k.Set.Size() || quiet)
				}
				return (settled(r) || !k.Space.Sealed()) && r.OpsKnown == k.Set.Size()
			}
			if slices.ContainsFunc(all, current) != preferred {
				continue
			}
			if left == 0 {
				c.skipViews(all, skipSampled)
				continue
			}
			var due, lagging []*model.Request
			for _, r := range all {
				if current(r) {
					due = append(due, r)
				} else {
					lagging = append(lagging, r)
				}
			}
			projected, others := c.splitSubscriptions(lagging)
			c.skipSubscriptions(projected, skipNotRefreshed)
			c.checkLaggingViews(s.At, k, others)
			if c.checkViews(s.At, k, due, v) {
				left--
			}
		}
	}
	if c.lastSampleAt = s.At; c.count.subscriptions > before {
		c.count.subscriptionSamples++
	}
}

// activeSubscriptions returns the current subscriptions to views and texts.
func (c *Checker) activeSubscriptions() map[replicaID][]*model.Request {
	active := map[replicaID][]*model.Request{}
	for _, r := range c.History.Requests {
		if k := (replicaID{r.Host, r.Space}); r.LastView != nil && !r.HostDown && !r.Ended() || r.WatchedUntilEnd() {
			active[k] = append(active[k], r)
		}
	}
	return active
}

// checkViews compares a replica's index and the given subscriptions with its reference state (NODE-3, I8, I26). A node
// maintains both incrementally; here they are rebuilt from scratch. It reports whether the reference state was known.
func (c *Checker) checkViews(at time.Duration, k model.Replica, subscriptions []*model.Request, v sim.View) bool {
	graph, skip := c.referenceGraph(k)
	if skip != "" {
		c.skipViews(subscriptions, skip)
		return false
	}
	index, _ := model.InspectSpace(v, k.Host, step.InspectIndex, k.Space.ID)
	c.count.indexes++
	if c.props.indexMatchesState.Check(); !bytes.Equal(index, graph.Index()) {
		c.props.indexMatchesState.Fail(report.At(at, k.Host).Space(k.Space.ID),
			"host %d had an index of space %s that does not match its state: %s",
			k.Host, decode.ShortID(k.Space.ID), report.Diff(graph.Index(), index))
	}
	for _, r := range subscriptions {
		c.count.subscriptions++
		if oracle := c.projectionOf(r); oracle != nil {
			oracle.CheckView(at, r, c.subscriberScene(at, k.Host, graph), r.LastView)
			continue
		}
		c.checkSubscription(at, r, graph)
	}
	return true
}

// subscriberScene returns the scene that a host's subscriptions must show at a time. They follow its clock with a delay,
// and with any delay if that jumps or the tab sleeps.
func (c *Checker) subscriberScene(at time.Duration, h sim.HostID, graph *views.Graph) *apps.Scene {
	s := apps.NewScene(c.History, graph, c.History.SignedIn(h))
	s.Others = c.subscribedSpaces(at, h)
	s.Wall, s.WallError = at+c.wallOffset[h], model.ViewRefreshDelay
	if c.History.Truth.HasClockFaults() || c.History.RefreshDeadline(h, at-model.ViewRefreshDelay) > at {
		s.WallError = math.MaxInt64
	} else if !truth.ReleaseIn(c.History.Truth.Host(h), c.History.Lives[h]).Fixed { // its timers may leave out a sleep
		s.WallError += at - c.History.Truth.Clock(h, truth.MonotonicClock).Elapsed(0, at)
	}
	return s
}

// referenceGraph returns the graph of a replica's reference state, or the reason why there is none.
func (c *Checker) referenceGraph(k model.Replica) (graph *views.Graph, skip string) {
	if k.Set == nil {
		return nil, skipNoAnswer
	}
	if len(k.Set.Invalid) > 0 {
		return nil, skipInvalidOps
	}
	state := k.Set.StateSeenBy(c.History.SignedIn(k.Host), k.Release, k.Set.VoidIDs())
	if state.Want == nil {
		return nil, skipNotFolded
	}
	graph, _ = views.GraphOf(c.History, k.Set, state) // it has been folded
	graph.IgnoresDeleted = ignoresDeletedChannels(k)
	return graph, ""
}

// subscriptionRule returns the declared property that covers a subscription.
func (c *Checker) subscriptionRule(r *model.Request) *report.Property {
	if r.Kind == "watch_text" {
		return c.props.textSubscriptions
	}
	return c.oracleOf(r).Subscriptions
}

// oracleOf returns the oracle of the application that describes a request.
func (c *Checker) oracleOf(r *model.Request) *apps.Oracle { return &c.oracles[c.describe(r.Kind).App] }

// skipViews counts a replica's index and subscriptions as skipped.
func (c *Checker) skipViews(subscriptions []*model.Request, reason string) {
	c.props.indexMatchesState.Skip(reason)
	c.skipSubscriptions(subscriptions, reason)
}

func (c *Checker) skipSubscriptions(subscriptions []*model.Request, reason string) {
	for _, r := range subscriptions {
		c.subscriptionRule(r).Skip(reason)
	}
}
