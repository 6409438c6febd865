package chat

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/internal/mention"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// maxWatched limits a node's chat subscriptions.
const maxWatched = limits.Subscriptions

// View replies with the view of a channel. If the request subscribes, Flush replies again after every change.
func (c *Chat) View(s *Scene, body []byte, request uint64, out *step.Effects) error {
	r, err := decode("view_chat", body)
	if err != nil {
		return err
	}
	last := uint32(0)
	if r.Last != nil {
		last = *r.Last
	}
	if r.Subscribe == nil || !*r.Subscribe {
		out.Reply(request, step.Shown, c.read(s, op.Element(r.Channel), int(last)))
		return nil
	}
	watched := s.WatchedElsewhere
	var found *channelView
	for _, cv := range c.views {
		watched += len(cv.requests)
		if cv.graph == s.Graph && cv.channel == op.Element(r.Channel) && cv.last == int(last) {
			found = cv
		}
	}
	if watched >= maxWatched {
		return step.DenyLimit.Errorf("view_chat: too many subscriptions: the limit is %d", maxWatched)
	}
	if found == nil {
		found = newChannelView(s.Graph, s.Authors, op.Element(r.Channel), int(last))
		found.watch = s.Graph.Subscribe(nil, nil)
		c.views = append(c.views, found)
	} else {
		s.Graph.Drain() // existing subscribers must get every change that the new one is shown
		found.publish(out)
	}
	found.requests = append(found.requests, request)
	out.Reply(request, step.Shown, found.render())
	return nil
}

// Subscribed reports whether a request has a subscription.
func (c *Chat) Subscribed(request uint64) bool {
	return slices.ContainsFunc(c.views, func(cv *channelView) bool { return slices.Contains(cv.requests, request) })
}

// End ends a request's subscription. A channel's view is dropped with its last subscriber.
func (c *Chat) End(request uint64) {
	c.views = slices.DeleteFunc(c.views, func(cv *channelView) bool {
		cv.requests = slices.DeleteFunc(cv.requests, func(r uint64) bool { return r == request })
		if len(cv.requests) == 0 {
			cv.graph.Unsubscribe(cv.watch)
		}
		return len(cv.requests) == 0
	})
}

// Flush replies to the subscriptions whose view has changed. Call it after the graph's Drain.
func (c *Chat) Flush(out *step.Effects) {
	for _, cv := range c.views {
		cv.publish(out)
	}
	c.collectChanges()
}

// publish sends the view to its subscribers if it has changed.
func (cv *channelView) publish(out *step.Effects) {
	if !cv.update() {
		return
	}
	shown := cv.shown
	if b := cv.render(); !bytes.Equal(b, shown) {
		for _, request := range cv.requests {
			out.Reply(request, step.Shown, b)
		}
	}
}

// Render computes the view of a channel from scratch, as core-deterministic CBOR:
//
//	view:    {channel, name, threads: [{thread, title, messages}], messages}
//	message: {message, author, clock, text, edited, mentions, reactions: [[emoji, count]…]}
//
// The outer messages are those in no live thread. Messages are sorted by the (time, clock, id) of their creation, threads
// by (clock, id), and reactions by emoji. Deleted elements are omitted. If last > 0, only that many of the channel's latest
// messages are shown. A channel that this replica has not received has a null name. A deleted channel has a null name, no content
// and the additional field deleted: true.
func Render(g *graph.Graph, authors Authors, channel op.Element, last int) []byte {
	return newChannelView(g, authors, channel, last).render()
}

// channelView is the view of one channel, maintained incrementally. It encodes a message when it first shows it, keeps
// the result and writes the CBOR around the messages itself, so that rendering is little more than a copy.
type channelView struct {
	graph    *graph.Graph
	authors  Authors
	channel  op.Element
	last     int
	watch    *graph.Watch
	requests []uint64
	items    map[op.Element]*item // the live messages and threads of the channel
	messages pages
	threads  []*item // sorted by item.compare
	outer    content // the messages in no live thread
	shown    []byte  // the last rendering
}

// item is a message or a thread.
type item struct {
	time     int64 // of a message; see graph.Times
	clock    uint64
	created  *op.Operation
	id       op.Element
	thread   op.Element // of an encoded message; zero if none
	isThread bool
	bytes    cbor.RawMessage // the message, or the thread's title; nil until it is shown
	content  *content        // of a thread
}

func (it *item) compare(o *item) int {
	return cmp.Or(cmp.Compare(it.time, o.time), cmp.Compare(it.clock, o.clock), it.id.Compare(o.id))
}

func newChannelView(g *graph.Graph, authors Authors, channel op.Element, last int) *channelView {
	relations := g.Incoming(channel, InChannel)
	cv := &channelView{graph: g, authors: authors, channel: channel, last: last, items: make(map[op.Element]*item, len(relations))}
	for _, r := range relations {
		rel, _ := g.Get(r)
		if v, ok := g.Get(rel.From); ok && isItem(&v) && cv.items[v.ID] == nil {
			cv.add(&v)
		}
	}
	return cv
}

// update refreshes the elements that have changed, and reports whether the view may have. That includes elements that
// join or leave the channel, because the graph reports both ends of a changed relation.
func (cv *channelView) update() bool { return cv.apply(cv.watch.Take()) }

// apply is update for changes that were already taken from the watch.
func (cv *channelView) apply(changed []op.Element) bool {
	dirty := false
	for _, e := range changed {
		for _, r := range cv.graph.Incoming(e, Mentions) {
			rel, _ := cv.graph.Get(r)
			dirty = cv.refresh(rel.From) || dirty
		}
		dirty = cv.refresh(e) || e == cv.channel || dirty
	}
	return dirty
}

// refresh rebuilds or removes the item of an element. It reports whether the element had or has one.
func (cv *channelView) refresh(e op.Element) bool {
	old := cv.items[e]
	if old != nil {
		cv.remove(old)
	}
	v, ok := cv.graph.Get(e)
	if !ok || !isItem(&v) || !cv.contains(e) {
		return old != nil
	}
	cv.add(&v)
	return true
}

// isItem reports whether an element is a live message or thread.
func isItem(v *graph.View) bool { return !v.Deleted && (v.Type == Message || v.Type == Thread) }

// add inserts the item of an element that has none.
func (cv *channelView) add(v *graph.View) {
	it := &item{clock: v.Created.Clock, created: v.Created, id: v.ID, isThread: v.Type == Thread}
	cv.items[v.ID] = it
	if !it.isThread {
		it.time = cv.graph.Time(v.Created)
		cv.messages.insert(it)
		return
	}
	it.content = new(content)
	at, _ := slices.BinarySearchFunc(cv.threads, it, (*item).compare)
	cv.threads = slices.Insert(cv.threads, at, it)
}

func (cv *channelView) remove(it *item) {
	delete(cv.items, it.id)
	if !it.isThread {
		cv.messages.remove(it)
		return
	}
	at, _ := slices.BinarySearchFunc(cv.threads, it, (*item).compare)
	cv.threads = slices.Delete(cv.threads, at, at+1)
}

// contains reports whether an element is in the channel.
func (cv *channelView) contains(e op.Element) bool {
	for _, r := range cv.graph.Outgoing(e, InChannel) {
		if rel, _ := cv.graph.Get(r); rel.To == cv.channel {
			return true
		}
	}
	return false
}

// framingBytes bounds the keys, the id and the CBOR heads of a view, and those of each thread.
const framingBytes = 80

// render encodes the view, with map keys in canonical order.
func (cv *channelView) render() []byte {
	if v, ok := cv.graph.Get(cv.channel); ok && v.Deleted {
		cv.shown = codec.Encode(map[string]any{"channel": cv.channel[:], "deleted": true, "name": nil, "threads": []any{}, "messages": []any{}})
		return cv.shown
	}
	partial, whole := []*item(nil), cv.messages
	if cv.last > 0 {
		partial, whole = cv.messages.latest(cv.last)
	}
	cv.collect(partial)
	for _, p := range whole {
		cv.collectPage(p)
	}
	name := cv.register(cv.channel, propName)
	size := framingBytes + len(name) + cv.outer.size
	for _, t := range cv.threads {
		size += framingBytes + len(cv.encoded(t)) + t.content.size
	}
	b := make([]byte, 0, size)
	b = append(appendText(crdt.AppendHead(b, crdt.MajorMap, 4), "name"), name...)
	b = append(crdt.AppendHead(appendText(b, "channel"), crdt.MajorBytes, uint64(len(cv.channel))), cv.channel[:]...)
	b = crdt.AppendHead(appendText(b, "threads"), crdt.MajorArray, uint64(len(cv.threads)))
	for _, t := range cv.threads {
		b = append(appendText(crdt.AppendHead(b, crdt.MajorMap, 3), "title"), t.bytes...)
		b = append(crdt.AppendHead(appendText(b, "thread"), crdt.MajorBytes, uint64(len(t.id))), t.id[:]...)
		b = t.content.moveTo(appendText(b, "messages"))
	}
	cv.shown = cv.outer.moveTo(appendText(b, "messages"))
	return cv.shown
}

func appendText(b []byte, s string) []byte {
	return append(crdt.AppendHead(b, crdt.MajorText, uint64(len(s))), s...)
}

type messageView struct {
	Message   []byte            `cbor:"message"`
	Author    []byte            `cbor:"author"`
	Clock     uint64            `cbor:"clock"`
	Text      cbor.RawMessage   `cbor:"text"`
	Edited    bool              `cbor:"edited"`
	Mentions  []cbor.RawMessage `cbor:"mentions"`
	Reactions []reactionCount   `cbor:"reactions"`
}

type reactionCount struct {
	_     struct{} `cbor:",toarray"`
	Emoji string
	Count uint64
}

// encoded returns an item's bytes, and encodes them if necessary. The view must be up to date.
func (cv *channelView) encoded(it *item) cbor.RawMessage {
	switch {
	case it.bytes != nil:
	case it.isThread:
		it.bytes = cv.register(it.id, propTitle)
	default:
		s := Scene{Graph: cv.graph}
		it.bytes, it.thread = cv.encodeMessage(it), s.target(it.id, InThread)
	}
	return it.bytes
}

func (cv *channelView) encodeMessage(it *item) cbor.RawMessage {
	author := cv.authors.AuthorOf(it.created)
	m := messageView{
		Message: it.id[:], Author: author[:], Clock: it.clock, Text: cv.register(it.id, propText),
		Mentions: []cbor.RawMessage{}, Reactions: []reactionCount{},
	}
	if v, ok := cv.graph.Register(it.id, propEdited); ok {
		m.Edited = bytes.Equal(v, []byte{0xf5})
	}
	for _, r := range cv.graph.Outgoing(it.id, Mentions) {
		rel, _ := cv.graph.Get(r)
		m.Mentions = append(m.Mentions, cv.register(rel.To, propWho))
	}
	users, replaced := mention.Edited(cv.graph, it.id)
	if replaced {
		m.Mentions = m.Mentions[:0]
		for _, who := range users {
			m.Mentions = append(m.Mentions, codec.Encode(who[:]))
		}
	}
	var tallies []Tally
	cv.graph.Adders(it.id, propReactions, func(o *op.Operation, value cbor.RawMessage) bool {
		var r reaction
		who := cv.authors.AuthorOf(o)
		if cbor.Unmarshal(value, &r) == nil && bytes.Equal(r.Who, who[:]) { // a reaction counts only if it names its own author
			tallies = AddToTallies(cv.graph, tallies, r.Emoji, r.Who)
		}
		return true
	})
	for _, t := range tallies {
		m.Reactions = append(m.Reactions, reactionCount{Emoji: t.Emoji, Count: uint64(len(t.Users))})
	}
	return codec.Encode(&m)
}

// register returns the value of a register, or CBOR null if it has none.
func (cv *channelView) register(e op.Element, prop string) cbor.RawMessage {
	if v, ok := cv.graph.Register(e, prop); ok {
		return v
	}
	return cbor.RawMessage{0xf6}
}
