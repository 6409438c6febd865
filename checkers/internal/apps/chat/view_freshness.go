package chat

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// viewFreshness tracks subscriptions to whole channels, and the messages that their next views must include.
type viewFreshness struct {
	views   map[sim.HostID][]viewRequest
	pending map[sim.HostID][]pendingRefresh
	late    []pendingRefresh
}

// pendingRefresh is a message that a host has applied but not yet shown to a subscriber of its channel.
type pendingRefresh struct {
	view      viewRequest
	message   *model.Operation
	appliedAt time.Duration
	endedAt   time.Duration // when the next view came, or the subscription ended
	applied   model.Applied // by the host, with the message
}

// expectRefresh records which subscriptions need a new view now that a host has applied an operation.
func (c *oracle) expectRefresh(h sim.HostID, o *model.Operation, now time.Duration) {
	subscriptions := c.freshness.views[h]
	if len(subscriptions) == 0 || o == nil || !o.Honest {
		return
	}
	var args arguments
	if r := c.History.RequestOf(o); r == nil || r.Kind != "send_message" || c.History.CBOR.Unmarshal(r.Body, &args) != nil {
		return
	}
	if !c.History.MayRead(c.History.SignedIn(h), o) {
		return
	}
	for _, r := range subscriptions {
		if string(args.Channel) == string(r.Channel[:]) {
			u := pendingRefresh{view: r, message: o, appliedAt: now, applied: c.History.AppliedBy(h, r.Space)}
			c.freshness.pending[h] = append(c.freshness.pending[h], u)
		}
	}
}

// recordRefresh records a new view for a subscription. The zero view means that all of the host's subscriptions end.
func (c *oracle) recordRefresh(h sim.HostID, view viewRequest, now time.Duration) {
	f, p := &c.freshness, c.props.viewFreshness
	if view.Request != nil && !slices.Contains(f.views[h], view) {
		f.views[h] = append(f.views[h], view)
	}
	f.pending[h] = slices.DeleteFunc(f.pending[h], func(u pendingRefresh) bool {
		if view.Request != nil && u.view != view {
			return false
		}
		switch inTime := now <= u.appliedAt+model.ViewRefreshDelay; {
		case inTime && (view.Request == nil || view.Ended()):
			p.Skip(apps.SkipNotRefreshed)
		case inTime:
			p.Check()
		case now <= c.History.RefreshDeadline(h, u.appliedAt):
			p.Skip(truth.SkipPaused)
		default:
			u.endedAt = now
			f.late = append(f.late, u)
		}
		return true
	})
	if view.Request == nil {
		delete(f.views, h)
	}
}

// endRefreshes follows a reply that ends a subscription to a whole channel.
func (c *oracle) endRefreshes(e *sim.Event, r *model.Request, _ *step.Reply) {
	if r.Ends == nil {
		return
	}
	views := c.freshness.views[e.Host]
	i := slices.IndexFunc(views, func(v viewRequest) bool { return v.Request == r.Ends })
	if i >= 0 {
		c.recordRefresh(e.Host, views[i], e.Key.At)
		c.freshness.views[e.Host] = slices.Delete(views, i, i+1)
	}
}

// checkViewFreshness checks that subscribers got a new view soon after their host applied a message, however the
// message arrived (NODE-3, APP-CHAT). It runs at the end, when all deletions are known.
func (c *oracle) checkViewFreshness(f *apps.Facts, end sim.End) {
	p := c.props.viewFreshness
	for i := range c.History.Truth.Hosts {
		if h := sim.HostID(i + 1); end.Cut == "" {
			c.recordRefresh(h, viewRequest{}, end.At)
		} else {
			p.SkipN(apps.SkipRunCut, len(c.freshness.pending[h]))
		}
	}
	for _, u := range c.freshness.late {
		switch r := u.view; {
		case f.History.HasEffect(u.message, r.Host, c.History.RefreshDeadline(r.Host, u.appliedAt)) != model.Yes:
			p.Skip(apps.SkipMaybeVoid)
		case !c.couldRead(u):
			p.Skip(apps.SkipNoKey)
		case f.DeletedOrMoved(r.Request, u.message) || len(f.DeletionsFor(r.Request, r.Channel)) > 0:
			p.Skip(skipDeleted)
		default:
			p.Check()
			p.Fail(apps.OnRequest(u.endedAt, r.Request).Ops(u.message.ID).Stale().
				Want("a new view within %v", model.ViewRefreshDelay).Got("none for %v", u.endedAt-u.appliedAt),
				"host %d applied message %s at %v and did not refresh channel %.6x for request %d",
				r.Host, u.message, u.appliedAt, r.Channel, r.ID)
		}
	}
}

// couldRead reports whether a subscriber had the keys of a message, and of its channel and thread, when its host applied
// the message. A release without private operations has no key for those.
func (c *oracle) couldRead(u pendingRefresh) bool {
	set := cmp.Or(u.applied.OpSet(), &model.OpSet{})
	readsPrivate := truth.Speaks(c.History.Truth.Host(u.view.Host), feature.PrivateRooms.Release(), u.view.Life)
	unreadable := func(o *model.Operation) bool {
		return !c.History.CanRead(set.Members, u.view.Identity, o) || o.Private() && !readsPrivate
	}
	return !unreadable(u.message) && !slices.ContainsFunc(u.message.Referenced, unreadable)
}
