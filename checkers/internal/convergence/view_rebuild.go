package convergence

import (
	"bytes"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// sampledViews is of how many replicas the views are rebuilt at one sample.
const sampledViews = 2

// views judges what all hosts show at the end.
func (c *Checker) views(s *model.Snapshot, last sim.End) {
	watched := c.subscriptions()
	for _, k := range s.Replicas {
		var due []*model.Request
		if c.applied[k.Host]+model.ViewRefreshDelay <= last.At {
			due = watched[holder{k.Host, k.Space.ID}]
		}
		c.rebuilt(s.At, k, due, last.View)
	}
}

// someViews judges what a few hosts show at a sample, in turn, of those that took something in since the last one. First come those
// whose people have a picture that was drawn of all that the host holds.
func (c *Checker) someViews(s *model.Snapshot, v sim.View) {
	watched, left, before := c.subscriptions(), sampledViews, c.watched
	for _, watching := range []bool{true, false} {
		for i := 0; i < len(s.Replicas) && left > 0; i++ {
			k := s.Replicas[(i+c.turn)%len(s.Replicas)]
			if k.Set == nil || c.applied[k.Host] <= c.sampled {
				continue
			}
			due := slices.DeleteFunc(slices.Clone(watched[holder{k.Host, k.Space.ID}]), func(r *model.Request) bool { return r.OpsKnown != k.Set.Size() })
			if len(due) > 0 == watching && c.rebuilt(s.At, k, due, v) {
				left--
			}
		}
	}
	if c.sampled = s.At; c.watched > before {
		c.moments++
	}
}

// subscriptions are the channels and texts that people watch now.
func (c *Checker) subscriptions() map[holder][]*model.Request {
	watched := map[holder][]*model.Request{}
	for _, r := range c.Requests {
		if k := (holder{r.Host, r.Space}); r.LastView != nil && !r.HostDown || r.WatchedUntilEnd() {
			watched[k] = append(watched[k], r)
		}
	}
	return watched
}

// rebuilt judges what a host shows by the state that its operations mean (NODE-3, I8, I26): by what live elements are found, and the
// pictures of some subscriptions. Nodes keep both up change by change; here they are made anew. It tells whether that state was known.
func (c *Checker) rebuilt(at time.Duration, k model.Replica, watched []*model.Request, v sim.View) bool {
	if k.Set == nil || len(k.Set.Invalid) > 0 {
		return false
	}
	void, ok := model.InspectSpace(v, k.Host, step.InspectVoid, k.Space.ID)
	st := k.Set.StateOf(k.Schema, void, c.UnreadableEpochs(k.Set, c.SignedIn[k.Host])...)
	if !ok || st.Want == nil {
		return false // it was not folded, or that is told elsewhere
	}
	y, cached := st.Graph.(*views.Graph)
	if !cached {
		y = views.NewGraph(c.History, k.Set, st.Want)
		st.Graph = y
	}
	index, _ := model.InspectSpace(v, k.Host, step.InspectIndex, k.Space.ID)
	if c.indexes++; !bytes.Equal(index, y.Index) {
		c.Fail(at, "", "host %d finds elements of space %s otherwise than its state has them: %s", k.Host, decode.ShortID(k.Space.ID), report.Diff(y.Index, index))
	}
	for _, r := range watched {
		c.watched++
		if r.Kind == "watch_text" {
			if why := c.unwatched(r, c.edits(k.Set)[r.Text]); why != "" {
				c.Fail(at, r.Event, "host %d shows the edits of text %q of %.6x otherwise than it has them for request %d: %s", k.Host, r.Text.Prop, r.Text.Element, r.ID, why)
			}
		} else if why := c.stale(r.LastView, y.RenderChannel(views.ChannelQuery{Channel: r.Channel, Latest: r.Latest}), y.MayHaveForgedReactions); why != "" {
			c.Fail(at, r.Event, "host %d shows an old picture of channel %.6x for request %d: %s", k.Host, r.Channel, r.ID, why)
		}
	}
	return true
}
