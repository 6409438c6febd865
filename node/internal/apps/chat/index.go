package chat

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/mention"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// index holds the messages of a space by channel, thread and participant, and which of them one user has not read. Its
// parts, for kit.Space.Use, are channels, threads and messages. It does not look whether a message's channel or thread is
// live; the views do. It leaves out the conversations of deleted rooms.
type index struct {
	messages map[op.Element]*message // the live ones that are in a channel
	threads  map[op.Element]thread   // likewise
	markers  map[op.Element]*marker  // the user's
	streams  map[place]*stream
	channels map[op.Element]*channel
	rooms    map[op.Scope]bool // whether each scope of a message or a thread is a deleted room

	unsettled []*stream // during an update: see stream.settleFrom
}

// place is a thread of a channel or, if thread is zero, the whole channel.
type place struct{ channel, thread op.Element }

func (p place) contains(m *message) bool {
	return m.channel == p.channel && (isZero(p.thread) || m.thread == p.thread)
}

type message struct {
	position
	place
	author    op.Key
	mentioned []op.Key // distinct, in the order of the mentions
	// reasons are the log indexes of the operations that make it unread: its creation by another user, and the user's
	// unread marks. uncovered are those that no marker covers.
	reasons, uncovered []uint32
	mentionsUser       bool
}

func (m *message) isUnread() bool { return len(m.uncovered) > 0 }

type thread struct {
	position
	channel op.Element
}

// channel holds a channel's threads and participants.
type channel struct {
	threads         []position // ascending
	authors         []op.Key   // ascending
	sent, mentioned map[op.Key]timeline
}

func isZero(e op.Element) bool { return e == op.Element{} }

func indexOf(s *kit.Space) *index { return kit.IndexOf[index](s) }

// Build implements kit.Index.
func (x *index) Build(s *kit.Space) {
	g, _ := s.Unrecorded()
	messages := g.ByType(messageType)
	*x = index{
		messages: make(map[op.Element]*message, len(messages)), threads: map[op.Element]thread{}, markers: map[op.Element]*marker{},
		streams: map[place]*stream{}, channels: map[op.Element]*channel{}, rooms: map[op.Scope]bool{},
	}
	for _, e := range s.All(threadType) {
		x.refreshThread(s, e)
	}
	for _, e := range messages {
		x.refreshMessage(s, e)
	}
	for _, e := range s.All(markerType) {
		x.refreshMarker(s, e)
	}
	x.settle(s)
}

// Update implements kit.Index.
func (x *index) Update(s *kit.Space, changed []op.Element) {
	for _, e := range changed {
		_, wasThread := x.threads[e]
		wasDeleted, isRoom := x.rooms[op.Scope(e)]
		switch kind := s.TypeOf(e); {
		case isRoom && wasDeleted != s.IsDeletedRoom(op.Scope(e)):
			x.refreshRoom(s, op.Scope(e))
		case kind == messageType || x.messages[e] != nil:
			x.refreshMessage(s, e)
		case kind == threadType || wasThread:
			x.refreshThread(s, e)
		case kind == markerType || x.markers[e] != nil:
			x.refreshMarker(s, e)
		case kind == mentionType || kind == "": // a forged message can refer to a mention of another operation
			for _, m := range s.Sources(e, mentions, messageType) {
				x.refreshMessage(s, m)
			}
		}
	}
	x.settle(s)
}

// channel returns a channel's entry, which it creates if necessary.
func (x *index) channel(e op.Element) *channel {
	if x.channels[e] == nil {
		x.channels[e] = &channel{sent: map[op.Key]timeline{}, mentioned: map[op.Key]timeline{}}
	}
	return x.channels[e]
}

// filedIn returns the target of a live element's oldest relation of a type, even if the target is gone, or else zero.
func filedIn(g *graph.Graph, e op.Element, relation string) op.Element {
	if relations := g.Outgoing(e, relation); len(relations) > 0 {
		v, _ := g.Get(relations[0])
		return v.To
	}
	return op.Element{}
}

// channelOf returns the channel of a live message or thread, or zero if it has none or has gone with its room.
func (x *index) channelOf(s *kit.Space, e op.Element) op.Element {
	g := s.Graph(e)
	v, visible := g.Get(e)
	if !visible || v.Deleted || v.Relation {
		return op.Element{}
	}
	channel, scope := filedIn(g, e, inChannel), v.Created.Scope
	if isZero(channel) || scope.IsZero() {
		return channel
	}
	if _, known := x.rooms[scope]; !known {
		x.rooms[scope] = s.IsDeletedRoom(scope)
	}
	if x.rooms[scope] {
		if _, isHeld := s.RoomHolding(e); isHeld {
			return op.Element{}
		}
	}
	return channel
}

// refreshRoom follows the deletion or the restoration of a closed room.
func (x *index) refreshRoom(s *kit.Space, scope op.Scope) {
	x.rooms[scope] = s.IsDeletedRoom(scope)
	for _, e := range s.All(threadType) {
		if s.Creation(e).Scope == scope {
			x.refreshThread(s, e)
		}
	}
	for _, e := range s.All(messageType) {
		if s.Creation(e).Scope == scope {
			x.refreshMessage(s, e)
		}
	}
}

func (x *index) refreshThread(s *kit.Space, e op.Element) {
	old, now := x.threads[e], thread{position{clock: s.Clock(e), id: e}, x.channelOf(s, e)}
	if old.channel == now.channel {
		return
	}
	s.Touch(e)
	if !isZero(old.channel) {
		c := x.channel(old.channel)
		c.threads = slices.DeleteFunc(c.threads, func(p position) bool { return p.id == e })
		delete(x.threads, e)
		s.Touch(old.channel)
	}
	if !isZero(now.channel) {
		c := x.channel(now.channel)
		at, _ := slices.BinarySearchFunc(c.threads, now.position, position.compare)
		c.threads, x.threads[e] = slices.Insert(c.threads, at, now.position), now
		s.Touch(now.channel)
	}
}

func (x *index) refreshMessage(s *kit.Space, e op.Element) {
	old, now := x.messages[e], x.readMessage(s, e)
	if old != nil && now != nil && old.position == now.position && old.place == now.place &&
		slices.Equal(old.mentioned, now.mentioned) && slices.Equal(old.reasons, now.reasons) {
		return
	}
	if old != nil {
		x.remove(s, old)
	}
	if now != nil {
		x.add(s, now)
	}
}

// readMessage returns the entry of a message, or nil if that is not live or in no channel. A tab reads all before it shows one, so
// this leaves a plain message out of the space's cache.
func (x *index) readMessage(s *kit.Space, e op.Element) *message {
	channel := x.channelOf(s, e)
	if isZero(channel) {
		return nil
	}
	g := s.Graph(e)
	_, log := s.Log()
	creation := log.Entry(logIndex(s, e))
	m := &message{
		position: position{g.Time(creation.Op), creation.Op.Clock, e},
		place:    place{channel, filedIn(g, e, inThread)}, author: *log.User(creation),
	}
	m.mentioned = mentionedBy(s, e)
	m.mentionsUser = slices.Contains(m.mentioned, s.Me)
	if m.author != s.Me {
		m.reasons = append(m.reasons, creation.Index)
	}
	if !g.IsTarget(e) {
		return m
	}
	for _, mark := range s.Sources(e, marksUnread, unreadType) {
		if s.Creator(mark) == s.Me {
			m.reasons = append(m.reasons, logIndex(s, mark))
		}
	}
	return m
}

// mentionedBy returns the distinct users that a message mentions now.
func mentionedBy(s *kit.Space, message op.Element) []op.Key {
	users, replaced := mention.Edited(s.Graph(message), message)
	if replaced {
		return users
	}
	if len(s.Graph(message).Outgoing(message, mentions)) == 0 {
		return users
	}
	for _, e := range s.Targets(message, mentions, mentionType) {
		who := kit.Decode[[]byte](s, e, "who")
		if len(who) == len(op.Key{}) && !slices.Contains(users, op.Key(who)) {
			users = append(users, op.Key(who))
		}
	}
	return users
}

// logIndex returns the index in the log of the operation that created a visible element.
func logIndex(s *kit.Space, e op.Element) uint32 {
	_, log := s.Log()
	n, _ := log.Number(e.Op())
	return n
}

func (x *index) add(s *kit.Space, m *message) {
	x.messages[m.id] = m
	for _, st := range x.streamsOf(m) {
		st.messages.insert(m)
	}
	x.resetUnread(s, m)
	c := x.channel(m.channel)
	if at, known := slices.BinarySearchFunc(c.authors, m.author, op.Key.Compare); !known {
		c.authors = slices.Insert(c.authors, at, m.author)
	}
	c.file(m, (*timeline).insert)
}

func (x *index) remove(s *kit.Space, m *message) {
	delete(x.messages, m.id)
	for _, st := range x.streamsOf(m) {
		st.messages.remove(m)
		if m.isUnread() {
			st.unread.remove(m)
			st.countMention(m, -1)
		}
	}
	c := x.channel(m.channel)
	if c.file(m, (*timeline).remove); len(c.sent[m.author]) == 0 {
		c.authors = slices.DeleteFunc(c.authors, func(k op.Key) bool { return k == m.author })
	}
	touch(s, m)
}

// file inserts a message into the timelines of its participants, or removes it.
func (c *channel) file(m *message, change func(*timeline, *message)) {
	apply := func(timelines map[op.Key]timeline, who op.Key) {
		t := timelines[who]
		change(&t, m)
		timelines[who] = t
	}
	apply(c.sent, m.author)
	for _, who := range m.mentioned {
		apply(c.mentioned, who)
	}
}

// touch reports a change of the parts of the index that have a message.
func touch(s *kit.Space, m *message) {
	s.Touch(m.id)
	s.Touch(m.thread)
	s.Touch(m.channel)
}
