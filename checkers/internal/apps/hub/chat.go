package hub

import (
	"bytes"
	"cmp"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
)

// accompaniesMessage reports whether an event starts a thread, links a thread to a message, or attaches a file to a message.
func (a *activity) accompaniesMessage(e *event) bool {
	switch e.subject.Name + " " + e.name {
	case "Thread node_created":
		return true
	case "Thread relation_created":
		target := a.elements[e.target]
		return target.isSubject() && target.Name == "Message"
	case "Attachment node_created":
		path := a.path(e)
		return len(path) > 1 && path[1].Name == "Message"
	}
	return false
}

// readInChat marks as read the events about messages that precede a read marker of the user which covers their message. An edit
// that begins a mention is not read so, since the user may not have looked at that message again.
func (a *activity) readInChat() {
	markers := apps.Where(a.chatMarkers, func(k *element) bool { return k.op.User == a.User })
	if len(markers) == 0 {
		return
	}
	unread := a.filter(func(e *event) bool {
		isNewMention := e.name == "node_updated" && a.mentionsUser(e)
		return e.subject.Name == "Message" && e.op.User != a.User && !isNewMention
	})
	for _, k := range markers {
		covers, past := a.coverageOf(k), k.op.Space.PastOf(k.op)
		for _, e := range unread {
			if past.Has(e.op.Index) && covers(e.subject) {
				a.read[e.id] = true
			}
		}
		unread = apps.Where(unread, func(e *event) bool { return !a.read[e.id] })
	}
}

// coverageOf returns a function that reports whether a message is in a marker's channel or thread, and not after its position.
func (a *activity) coverageOf(marker *element) func(message *element) bool {
	id := func(prop string) (e apps.ID) {
		if b := apps.As[[]byte](marker.initial(prop)); len(b) == len(e) {
			copy(e[:], b)
		}
		return e
	}
	channel, thread, through := id("channel"), id("thread"), id("through")
	time, clock := apps.ChatMarkerClock(marker.op, marker.initial("clock"))
	return func(m *element) bool {
		if m.end("in_channel") != channel || thread != (apps.ID{}) && m.end("in_thread") != thread {
			return false
		}
		byTime := cmp.Compare(a.Graph.State.Times.Of(m.op), time)
		return cmp.Or(byTime, cmp.Compare(m.op.Header.Clock, clock), bytes.Compare(m.Element[:], through[:])) <= 0
	}
}
