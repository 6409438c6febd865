package convergence

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
)

// checkLaggingViews checks subscriptions to channels and texts whose host has applied operations since their last reply. Most
// operations leave them as they are. Only those of the last refresh delay may be missing.
func (c *Checker) checkLaggingViews(at time.Duration, k model.Replica, subscriptions []*model.Request) {
	if len(subscriptions) == 0 {
		return
	}
	newest, skip := c.referenceGraph(k)
	if skip != "" {
		c.skipSubscriptions(subscriptions, skip)
		return
	}
	stale := c.passMatching(subscriptions, newest)
	if len(stale) == 0 {
		return
	}
	states, skip := c.showableStates(at, k)
	if skip != "" {
		c.skipSubscriptions(stale, skip)
		return
	}
	for _, applied := range states[1:] {
		graph, skip := c.graphAt(stale[0], c.History.SignedIn(k.Host), applied, new(*model.OpSet))
		if skip != "" {
			c.skipSubscriptions(stale, skip)
			return
		}
		graph.IgnoresDeleted = newest.IgnoresDeleted
		stale = c.passMatching(stale, graph)
		if len(stale) == 0 {
			return
		}
	}
	for _, r := range stale {
		if r.FirstStatus == 0 && r.At+model.ViewRefreshDelay > at {
			c.subscriptionRule(r).Skip("first reply not yet due")
			continue
		}
		c.checkSubscription(at, r, newest)
	}
}

// passMatching counts the subscriptions that show a state as checked, and returns the others.
func (c *Checker) passMatching(subscriptions []*model.Request, graph *views.Graph) (others []*model.Request) {
	for _, r := range subscriptions {
		if c.shows(r, graph) {
			c.subscriptionRule(r).Check()
		} else {
			others = append(others, r)
		}
	}
	return others
}

// shows reports whether a subscription to a channel or a text is up to date with a state.
func (c *Checker) shows(r *model.Request, graph *views.Graph) bool {
	if r.Kind != "watch_text" {
		return c.oracleOf(r).DiffSubscription(r, graph) == ""
	}
	why, _ := c.diffTextUpdates(r, c.editsByText(graph.Set)[r.Text], graph.State)
	return why == ""
}

// showableStates returns the states that a replica's subscriptions may show, newest first, or the reason why they are not known.
func (c *Checker) showableStates(at time.Duration, k model.Replica) (states []model.Applied, skip string) {
	since := at - model.ViewRefreshDelay
	signIn := c.History.SessionAt(k.Host, at).SignIn
	states = c.recentStates(k, at)
	switch {
	case !c.History.Truth.Works(k.Host, truth.PromptTimers, since, at): // it may still show a state from before recentStates
		return nil, "refresh not yet due in a background tab"
	case signIn != nil && max(signIn.At, signIn.RepliedAt) > since: // it may still show what the last user could read
		return nil, "refresh not yet due after a sign-in"
	case states == nil:
		return nil, skipNotRefreshed
	case len(states[0].Unknown) > 0:
		return nil, skipUnknownOps
	}
	return states, ""
}

// checkSubscription checks that a subscription to a channel or a text shows a state.
func (c *Checker) checkSubscription(at time.Duration, r *model.Request, graph *views.Graph) {
	p := c.subscriptionRule(r)
	p.Check()
	if r.Kind == "watch_text" {
		why, ops := c.diffTextUpdates(r, c.editsByText(graph.Set)[r.Text], graph.State)
		if why != "" {
			p.Fail(apps.OnRequest(at, r).Ops(ops...).Known(c.defectOfUpdates(r, ops)), "host %d sent wrong updates of text %q of element %.6x for request %d: %s",
				r.Host, r.Text.Prop, r.Text.Element, r.ID, why)
		}
		return
	}
	why := c.oracleOf(r).DiffSubscription(r, graph)
	if why != "" {
		isWrong := func(s *apps.Scene) bool { return !c.shows(r, s.Graph) }
		missed := func() *model.Operation { return c.subscriberScene(at, r.Host, graph).Missed(isWrong) }
		p.Fail(apps.Blame(p, apps.OnRequest(at, r), missed), "host %d %s", r.Host, why)
	}
}

// splitSubscriptions separates the subscriptions to the views of projections from those to channels and texts.
func (c *Checker) splitSubscriptions(all []*model.Request) (projected, others []*model.Request) {
	for _, r := range all {
		if c.projectionOf(r) != nil {
			projected = append(projected, r)
		} else {
			others = append(others, r)
		}
	}
	return projected, others
}
