package convergence

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// viewFreshness tracks subscriptions to whole channels, and the messages that their next views must include.
type viewFreshness struct {
	views   map[sim.HostID][]*model.Request
	pending map[sim.HostID][]pendingRefresh
	late    []pendingRefresh
}

// pendingRefresh is a message that a host has applied but not yet shown to a subscriber of its channel.
type pendingRefresh struct {
	view      *model.Request
	message   *model.Operation
	appliedAt time.Duration
	endedAt   time.Duration // when the next view came, or the subscription ended
}

// expectRefresh records which subscriptions need a new view now that a host has applied an operation.
func (c *Checker) expectRefresh(h sim.HostID, o *model.Operation, now time.Duration) {
	subscriptions := c.freshness.views[h]
	if len(subscriptions) == 0 || o == nil || !o.Honest {
		return
	}
	var args model.RequestArgs
	if r := c.requestOf(o); r == nil || r.Kind != "send_message" || c.CBOR.Unmarshal(r.Body, &args) != nil {
		return
	}
	for _, r := range subscriptions {
		if string(args.Channel) == string(r.Channel[:]) {
			c.freshness.pending[h] = append(c.freshness.pending[h], pendingRefresh{view: r, message: o, appliedAt: now})
		}
	}
}

// recordRefresh records a new view for a subscription. A nil view means that all of the host's subscriptions end.
func (c *Checker) recordRefresh(h sim.HostID, view *model.Request, now time.Duration) {
	f, p := &c.freshness, c.props.viewFreshness
	if view != nil && !slices.Contains(f.views[h], view) {
		f.views[h] = append(f.views[h], view)
	}
	f.pending[h] = slices.DeleteFunc(f.pending[h], func(u pendingRefresh) bool {
		if view != nil && u.view != view {
			return false
		}
		switch inTime := now <= u.appliedAt+model.ViewRefreshDelay; {
		case inTime && view == nil:
			p.Skip(skipNotRefreshed)
		case inTime:
			p.Check()
		case c.Truth.Backgrounded(h, u.appliedAt, now):
			p.Skip("background tab")
		default:
			u.endedAt = now
			f.late = append(f.late, u)
		}
		return true
	})
	if view == nil {
		delete(f.views, h)
	}
}

// checkViewFreshness checks that subscribers got a new view soon after their host applied a message, however the
// message arrived (NODE-3, APP-CHAT). It runs at the end, when all deletions are known.
func (v *requestValidator) checkViewFreshness(end sim.End) {
	p := v.props.viewFreshness
	for i := range v.Truth.Hosts {
		if h := sim.HostID(i + 1); end.Cut == "" {
			v.recordRefresh(h, nil, end.At)
		} else {
			p.SkipN(skipRunCut, len(v.freshness.pending[h]))
		}
	}
	for _, u := range v.freshness.late {
		switch r := u.view; {
		case v.maybeVoid[v.SpaceByID[r.Space]]:
			p.Skip(skipMaybeVoid)
		case v.deletedOrMoved(u.message) || len(v.deletions[r.Channel]) > 0:
			p.Skip(skipDeleted)
		default:
			p.Check()
			p.Fail(onRequest(u.endedAt, r).Ops(u.message.ID).
				Want("a new view within %v", model.ViewRefreshDelay).Got("none for %v", u.endedAt-u.appliedAt),
				"host %d applied message %s at %v and did not refresh channel %.6x for request %d",
				r.Host, u.message, u.appliedAt, r.Channel, r.ID)
		}
	}
}
