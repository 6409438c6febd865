package chat

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// marker says that its creator has read the messages of a place up to a position. It covers only what is in its causal
// past, so a message that arrives late with an older clock stays unread.
type marker struct {
	place
	through  position
	logIndex uint32
}

// stream holds the messages of a place.
type stream struct {
	messages, unread timeline
	unreadMentions   int
	markers          []*marker // ascending by log index

	// settleFrom is the log index of the first marker that may cover more than it does, if unsettled is set.
	settleFrom uint32
	unsettled  bool
}

// stream returns the stream of a place, which it creates if necessary.
func (x *index) stream(p place) *stream {
	if x.streams[p] == nil {
		x.streams[p] = &stream{}
	}
	return x.streams[p]
}

// streamsOf returns the streams of a message's channel and, if it has one, its thread.
func (x *index) streamsOf(m *message) []*stream {
	whole := x.stream(place{channel: m.channel})
	if isZero(m.thread) {
		return []*stream{whole}
	}
	return []*stream{whole, x.stream(m.place)}
}

func (st *stream) countMention(m *message, by int) {
	if m.mentionsUser {
		st.unreadMentions += by
	}
}

// resetUnread makes a message as unread as it is without markers, until the next settle.
func (x *index) resetUnread(s *kit.Space, m *message) {
	touch(s, m)
	if len(m.reasons) == 0 {
		return
	}
	for _, st := range x.streamsOf(m) {
		if !m.isUnread() {
			st.unread.insert(m)
			st.countMention(m, 1)
		}
		x.unsettle(st, slices.Min(m.reasons)) // parents come first in the log, so no earlier marker covers it
	}
	m.uncovered = slices.Clone(m.reasons)
}

func (x *index) unsettle(st *stream, from uint32) {
	if !st.unsettled {
		st.unsettled, st.settleFrom, x.unsettled = true, from, append(x.unsettled, st)
	}
	st.settleFrom = min(st.settleFrom, from)
}

// refreshMarker adds a marker of the user, or removes one whose operation was invalidated. Markers never change.
func (x *index) refreshMarker(s *kit.Space, e op.Element) {
	switch old, effective := x.markers[e], s.TypeOf(e) == markerType && s.Creator(e) == s.Me; {
	case old == nil && effective:
		k := &marker{
			place:    place{element(s, e, "channel"), element(s, e, "thread")},
			through:  markedThrough(s, e),
			logIndex: logIndex(s, e),
		}
		st := x.stream(k.place)
		at, _ := slices.BinarySearchFunc(st.markers, k, func(a, b *marker) int { return cmp.Compare(a.logIndex, b.logIndex) })
		x.markers[e], st.markers = k, slices.Insert(st.markers, at, k)
		x.unsettle(st, k.logIndex)
	case old != nil && !effective:
		st := x.stream(old.place)
		st.markers = slices.DeleteFunc(st.markers, func(k *marker) bool { return k == old })
		delete(x.markers, e)
		for _, m := range st.messages.upTo(old.through) {
			x.resetUnread(s, m)
		}
	}
}

// timedClock is the register "clock" of a marker in a space that orders by time. Elsewhere that is only the clock. It has the
// time that the user was shown, so a message stays read when a checkpoint lowers its time or that of another.
type timedClock struct {
	_     struct{} `cbor:",toarray"`
	Time  int64
	Clock uint64
}

// markThrough writes the position of a new marker.
func markThrough(s *kit.Space, d *kit.Draft, marker op.Element, p position) {
	var clock any = p.clock
	if s.OrdersByTime() {
		clock = timedClock{Time: p.time, Clock: p.clock}
	}
	d.Set(marker, "clock", clock)
	d.Set(marker, "through", p.id)
}

// markedThrough reads the position of a marker.
func markedThrough(s *kit.Space, marker op.Element) position {
	id := element(s, marker, "through")
	if s.BeforeUpgrade(marker.Op()) {
		return position{clock: kit.Decode[uint64](s, marker, "clock"), id: id}
	}
	at := kit.Decode[timedClock](s, marker, "clock")
	return position{at.Time, at.Clock, id}
}

// element returns the id in a register, or zero.
func element(s *kit.Space, e op.Element, prop string) op.Element {
	if id := kit.Decode[[]byte](s, e, prop); len(id) == len(op.Element{}) {
		return op.Element(id)
	}
	return op.Element{}
}

// settle applies the markers that may cover more than they do. It takes the newest first, which leaves little to the others.
// For a message that has just arrived there are none.
func (x *index) settle(s *kit.Space) {
	for _, st := range x.unsettled {
		for _, k := range slices.Backward(st.markers) {
			if k.logIndex < st.settleFrom {
				break
			}
			x.apply(s, k, st)
		}
		st.unsettled = false
	}
	x.unsettled = x.unsettled[:0]
}

// apply marks as read what a marker covers in its stream. All its questions to the log are about one causal past, which
// the log walks once.
func (x *index) apply(s *kit.Space, k *marker, st *stream) {
	_, log := s.Log()
	covers := func(reason uint32) bool { return reason < k.logIndex && log.Before(reason, k.logIndex) }
	var shrunk []*stream
	for _, m := range st.unread.upTo(k.through) {
		if m.uncovered = slices.DeleteFunc(m.uncovered, covers); m.isUnread() {
			continue
		}
		touch(s, m)
		for _, other := range x.streamsOf(m) {
			if other.countMention(m, -1); !slices.Contains(shrunk, other) {
				shrunk = append(shrunk, other)
			}
		}
	}
	for _, other := range shrunk {
		other.unread = slices.DeleteFunc(other.unread, func(m *message) bool { return !m.isUnread() })
	}
}
