package chat

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// maxRecent limits the channels that a node remembers as recently read.
const maxRecent = 8

// recentChannel is a channel that a client has read without subscribing.
type recentChannel struct {
	graph   *graph.Graph
	channel op.Element
	view    *channelView // nil until the second read, and when it has been dropped
	changed []op.Element // since the view was last read
}

// read returns the same bytes as Render. From the second read of a recent channel on, it keeps the view, so a read costs the
// changes since the last one and the size of its result. A first read keeps no view and leaves the graph as it is, which
// Node.Inspect relies on: it serves each request from a new Chat.
func (c *Chat) read(s *Scene, channel op.Element, last int) []byte {
	r, known := c.markRead(s.Graph, channel)
	if !known {
		return newChannelView(s.Graph, s.Authors, channel, last).render()
	}
	s.Graph.Drain()
	if r.collectChanges(); r.view == nil {
		r.view = newChannelView(s.Graph, s.Authors, channel, last)
		r.view.watch = s.Graph.Subscribe(nil, nil)
	}
	r.view.apply(r.changed)
	r.view.last, r.changed = last, nil
	b := r.view.render()
	r.view.shown = nil // only subscriptions compare renderings
	return b
}

// markRead makes a channel the most recent one, evicting the least recent if necessary. It reports whether the channel
// was already among them.
func (c *Chat) markRead(g *graph.Graph, channel op.Element) (r *recentChannel, known bool) {
	at := slices.IndexFunc(c.recent, func(r *recentChannel) bool { return r.graph == g && r.channel == channel })
	if known = at >= 0; known {
		r = c.recent[at]
		c.recent = slices.Delete(c.recent, at, at+1)
	} else {
		r = &recentChannel{graph: g, channel: channel}
	}
	if c.recent = slices.Insert(c.recent, 0, r); len(c.recent) > maxRecent {
		c.recent[maxRecent].dropView()
		c.recent = slices.Delete(c.recent, maxRecent, maxRecent+1)
	}
	return r, known
}

// collectChanges passes the drained changes to all recent channels.
func (c *Chat) collectChanges() {
	for _, r := range c.recent {
		r.collectChanges()
	}
}

// collectChanges saves the drained changes for the next read. Once they outnumber the view's items it drops the view,
// since building another costs no more. That also frees a view that is no longer read, and one whose graph was cleared
// of decrypted content.
func (r *recentChannel) collectChanges() {
	if r.view == nil {
		return
	}
	if r.changed = append(r.changed, r.view.watch.Take()...); len(r.changed) > len(r.view.items) {
		r.dropView()
	}
}

func (r *recentChannel) dropView() {
	if r.view != nil {
		r.graph.Unsubscribe(r.view.watch)
		r.view, r.changed = nil, nil
	}
}
