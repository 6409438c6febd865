package convergence

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// redraws are the pictures of channels that people watch whole, and what is to be in the next ones.
type redraws struct {
	views map[sim.HostID][]*model.Request
	due   map[sim.HostID][]unpainted
	late  []unpainted
}

// unpainted is a message that a host took in and has not shown to who watches its channel.
type unpainted struct {
	view     *model.Request
	message  *model.Operation
	from, to time.Duration // when it took it in, and when the next picture came, or none could come any more
}

// awaits notes whose pictures change as a host takes a message in.
func (c *Checker) awaits(h sim.HostID, o *model.Operation, now time.Duration) {
	views := c.redraws.views[h]
	if len(views) == 0 || o == nil || !o.Honest {
		return
	}
	var w model.RequestArgs
	if r := c.History.RequestByID[model.RequestID{Host: o.Host, ID: o.Request}]; r == nil || r.Kind != "send_message" || c.CBOR.Unmarshal(r.Body, &w) != nil {
		return
	}
	for _, r := range views {
		if string(w.Channel) == string(r.Channel[:]) {
			c.redraws.due[h] = append(c.redraws.due[h], unpainted{view: r, message: o, from: now})
		}
	}
}

// paints takes a new picture of a view; without a view, there will be none any more of this life's.
func (c *Checker) paints(h sim.HostID, view *model.Request, now time.Duration) {
	x := &c.redraws
	if view != nil && !slices.Contains(x.views[h], view) {
		x.views[h] = append(x.views[h], view)
	}
	x.due[h] = slices.DeleteFunc(x.due[h], func(u unpainted) bool {
		if view != nil && u.view != view {
			return false
		}
		if u.to = now; now > u.from+model.ViewRefreshDelay && !c.Truth.Backgrounded(h, u.from, now) {
			x.late = append(x.late, u)
		}
		return true
	})
	if view == nil {
		delete(x.views, h)
	}
}

// unpainted judges at the end, when it is known what anybody deleted, that what a host took in was soon in the pictures that its
// person watches, whoever brought it (NODE-3, APP-CHAT).
func (s *sense) unpainted(end sim.End) {
	for h := range s.Truth.Hosts {
		if end.Cut == "" {
			s.paints(sim.HostID(h+1), nil, end.At)
		}
	}
	for _, u := range s.redraws.late {
		if s.unsure[s.SpaceByID[u.view.Space]] || s.touched(u.message) || len(s.ended[u.view.Channel]) > 0 {
			continue
		}
		s.Fail(u.to, u.view.Event, "host %d took in message %s at %v, and by %v had shown no new picture of channel %.6x, which its user watches (request %d)", u.view.Host, u.message, u.from, u.to, u.view.Channel, u.view.ID)
	}
}
