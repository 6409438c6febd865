package hub

import (
	"cmp"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// A message is one notification, which reading it in Chat marks as read.

const chatMarkerType = "ChatReadMarker"

// chatMarker says that the user has read a channel, or one of its threads, up to a message.
type chatMarker struct {
	number          uint32 // of its operation in the log
	channel, thread op.Element
	time            int64 // of that message, as the user was shown it
	through         position
	removed         bool // its operation has lost its effect
}

// followsChat reports whether the node release treats messages so.
func (x *index) followsChat() bool { return feature.ChatNotifications.InSchema(x.graph.Schema()) }

// chatMarkerOf reads a marker that the operation with a number creates. A register of the wrong type reads as zero.
func (x *index) chatMarkerOf(o *op.Operation, number uint32, marker op.Element) *chatMarker {
	element := func(prop string) (e op.Element) {
		id := decoded[[]byte](initial(o, marker, prop))
		if len(id) == len(e) {
			copy(e[:], id)
		}
		return e
	}
	k := &chatMarker{number: number, channel: element("channel"), thread: element("thread"), through: position{id: element("through")}}
	clock := initial(o, marker, "clock")
	if x.log.BeforeUpgrade(number) {
		k.through.clock = decoded[uint64](clock)
		return k
	}
	timed := decoded[struct {
		_     struct{} `cbor:",toarray"`
		Time  int64
		Clock uint64
	}](clock)
	k.time, k.through.clock = timed.Time, timed.Clock
	return k
}

// decoded returns a value, or zero if it has another type.
func decoded[T any](encoded cbor.RawMessage) T {
	var value, zero T
	if cbor.Unmarshal(encoded, &value) != nil {
		return zero
	}
	return value
}

// accountChatMarker adds a marker if sign is +1, and removes it if sign is -1.
func (x *index) accountChatMarker(k *chatMarker, sign int) {
	x.readChanges++
	markers := x.chatMarkers[k.channel]
	if sign < 0 {
		k.removed = true
		x.chatMarkers[k.channel] = slices.DeleteFunc(markers, func(other *chatMarker) bool { return other == k })
		return
	}
	x.chatMarkers[k.channel] = slices.Insert(markers, firstAfter(markers, k.number), k)
}

// firstAfter returns the index of the first marker that follows an operation in the log.
func firstAfter(markers []*chatMarker, number uint32) int {
	at, _ := slices.BinarySearchFunc(markers, number+1, func(k *chatMarker, n uint32) int { return cmp.Compare(k.number, n) })
	return at
}

// coveringMarker returns a marker that covers the message of an event and has the event in its causal past, or nil.
func (x *index) coveringMarker(e *event) *chatMarker {
	if e.subjectType != "Message" || len(x.chatMarkers) == 0 {
		return nil
	}
	id := e.path[0]
	message, _ := x.graph.Get(id)
	created := message.Created
	time, at := x.graph.Time(created), position{created.Clock, id}
	reaches := func(k *chatMarker) bool { return cmp.Or(cmp.Compare(time, k.time), at.compare(k.through)) <= 0 }
	if k := e.coveredBy; k != nil && !k.removed && reaches(k) { // this saves a walk through the log
		return k
	}
	markers, thread := x.chatMarkers[related(created, id, "in_channel")], related(created, id, "in_thread")
	for _, k := range markers[firstAfter(markers, e.number):] {
		inPlace := k.thread == op.Element{} || k.thread == thread
		if inPlace && reaches(k) && x.log.Before(e.number, k.number) {
			return k
		}
	}
	return nil
}

// accompaniesMessage reports whether an event only prepares or completes a message: the start of a thread, its link to the
// message that it answers, or an attachment.
func (d *derivation) accompaniesMessage(e *event) bool {
	isMessage := func(element op.Element) bool {
		_, made := d.origin(element)
		return made != nil && made.Code == op.CreateNode && made.Type == "Message"
	}
	switch e.subjectType {
	case "Thread":
		return e.kind == nodeCreated || e.kind == relationCreated && isMessage(e.target)
	case "Attachment":
		return e.kind == nodeCreated && len(e.path) > 1 && isMessage(e.path[1])
	}
	return false
}
