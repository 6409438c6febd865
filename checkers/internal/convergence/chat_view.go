package convergence

import (
	"bytes"
	"cmp"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// shownBudget is how many pictures of channels are read in a run: they are long, and who draws one wrongly draws many so.
const shownBudget = 400

// stale says how a picture differs from what it should be, or nothing.
func (c *Checker) stale(shown []byte, want *views.ChannelView, guile bool) string {
	var p views.ChannelView
	if err := c.WideCBOR.Unmarshal(shown, &p); err != nil {
		return fmt.Sprintf("it is laid out otherwise: %v", err)
	}
	got, all := p.Lines(guile), want.Lines(guile)
	for i := range max(len(got), len(all)) {
		switch {
		case i >= len(got):
			return fmt.Sprintf("it ends before %s", all[i])
		case i >= len(all) || !bytes.Equal(got[i].Body, all[i].Body):
			return fmt.Sprintf("%s should not be there, or not so", got[i])
		}
	}
	return ""
}

// shown takes in what a person is told.
func (c *Checker) shown(e *sim.Event, out *step.Reply) {
	r := c.History.RequestByID[model.RequestID{Host: e.Host, ID: out.Request}]
	if r != nil && r.LastView != nil && r.Latest == 0 {
		c.paints(e.Host, r, e.Key.At)
	}
	if r != nil && (r.Watched || r.WatchedUntilEnd()) {
		r.OpsKnown = c.bundles.count(r.Host, r.Space)
	}
	switch {
	case r == nil:
	case out.Status == step.Accepted:
		c.spoke(r)
	case out.Status != step.Shown:
	case shows(r.Kind):
		c.readsOut(r, out.Body, nil, e.Key.At)
		if r.Kind == "view_text" {
			c.reads(r, out.Body, e.Key.At)
		}
	case r.Kind == "view_storage":
		c.counted(r, out.Body, e.Key.At)
	case r.Kind == "export_space":
		c.exported(r, out.Body, e.Key.At)
	case r.Kind == "import_space":
		c.imported(r, e.Key.At)
	case r.Kind == "find" || r.Kind == "query" || r.Kind == "list_channels":
		c.listed(r, out.Body)
		if r.Kind == "query" {
			c.inquires(r, out.Body, e.Key.At)
		}
	case r.Kind == "view_chat" && c.pictures < shownBudget:
		c.drawn(r, e, out)
	}
}

// drawn judges that a picture has its messages in the order of their creation, by (clock, id): alike for all who look
// (APP-CHAT).
func (c *Checker) drawn(r *model.Request, e *sim.Event, out *step.Reply) {
	c.pictures++
	var p views.ChannelView
	if err := c.WideCBOR.Unmarshal(out.Body, &p); err != nil {
		c.Fail(e.Key.At, e.ID(), "host %d shows a channel in another layout: %v", e.Host, err)
		return
	}
	lists := [][]views.MessageView{p.Messages}
	for i := range p.Threads {
		lists = append(lists, p.Threads[i].Messages)
	}
	c.glanced(r, lists, e.Key.At)
	for _, list := range lists {
		for i := range list {
			c.sees(r, list[i].Message)
		}
		for i := 1; i < len(list); i++ {
			if a, b := &list[i-1], &list[i]; cmp.Or(cmp.Compare(a.Clock, b.Clock), bytes.Compare(a.Message, b.Message)) >= 0 {
				c.Fail(e.Key.At, e.ID(), "host %d shows message %.6x (clock %d) before %.6x (clock %d)", e.Host, a.Message, a.Clock, b.Message, b.Clock)
				return
			}
		}
	}
}
