package chat

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// post is a live message in a channel, as a scan of the whole state finds it. The checkers keep no index.
type post struct {
	id, channel, thread apps.ID // the channel and the thread may be gone
	author              decode.Key
	mentions            []decode.Key
	unread              bool // for the scene's user
}

// scanOf is the key of a scan among a graph's cached views.
type scanOf struct {
	user    decode.Key
	release string
}

// scan returns all messages, in the order in which views list them. The result must not be modified.
func scan(s *apps.Scene) []post {
	key := scanOf{s.User, s.Release.Name}
	if all, cached := s.Graph.Rendered[key].([]post); cached {
		return all
	}
	var all []post
	markers := markersOf(s)
	for _, m := range s.Graph.ByTime(s.All("Message")) {
		p := post{id: m, channel: filedUnder(s, m, "in_channel"), thread: filedUnder(s, m, "in_thread"), author: s.Creator(m)}
		for _, mention := range s.Targets(m, "mentions", "Mention") {
			who := apps.As[[]byte](s.Graph.Register(mention, "who"))
			if len(who) == len(p.author) && !slices.Contains(p.mentions, decode.Key(who)) {
				p.mentions = append(p.mentions, decode.Key(who))
			}
		}
		users, replaced := apps.EditedMentions(s.Graph, m)
		if replaced {
			p.mentions = users
		}
		if p.unread = isUnread(s, p, markers); p.channel != (apps.ID{}) {
			all = append(all, p)
		}
	}
	s.Graph.Rendered[key] = all
	return all
}

// filedUnder returns the target of an element's oldest relation of a type, or zero if it has none or has gone with its room.
func filedUnder(s *apps.Scene, e apps.ID, relation string) (target apps.ID) {
	if _, isGone := s.DeletedRoomOf(e); isGone {
		return target
	}
	for _, r := range slices.Backward(s.Graph.Outgoing(e, relation)) {
		target = s.Graph.Target(r)
	}
	return target
}

// readMarker is a marker of the scene's user, with the whole causal past of its operation.
type readMarker struct {
	channel, thread, through apps.ID
	time                     int64
	clock                    uint64
	past                     container.Bitset
}

func markersOf(s *apps.Scene) (all []readMarker) {
	for _, k := range s.All("ChatReadMarker") {
		id := func(prop string) (e apps.ID) {
			if b := apps.As[[]byte](s.Graph.Register(k, prop)); len(b) == len(e) {
				copy(e[:], b)
			}
			return e
		}
		if o := s.Graph.Creator(k); o.User == s.User {
			time, clock := apps.ChatMarkerClock(o, s.Graph.Register(k, "clock"))
			all = append(all, readMarker{id("channel"), id("thread"), id("through"), time, clock, s.Graph.Set.Space.PastOf(o)})
		}
	}
	return all
}

// isUnread reports whether the user has read a message neither since another user wrote it, nor since the user marked it.
func isUnread(s *apps.Scene, p post, markers []readMarker) bool {
	time, clock := s.Graph.Time(p.id), s.Clock(p.id)
	readSince := func(event apps.ID) bool {
		return slices.ContainsFunc(markers, func(k readMarker) bool {
			reaches := cmp.Or(cmp.Compare(time, k.time), cmp.Compare(clock, k.clock), bytes.Compare(p.id[:], k.through[:])) <= 0
			return p.isIn(k.channel, k.thread) && reaches && k.past.Has(s.Graph.Creator(event).Index)
		})
	}
	return p.author != s.User && !readSince(p.id) ||
		slices.ContainsFunc(s.Sources(p.id, "marks_unread", "ChatUnreadMark"), func(mark apps.ID) bool {
			return s.Creator(mark) == s.User && !readSince(mark)
		})
}

// isIn reports whether a message is in a channel and, unless that is zero, in a thread.
func (p post) isIn(channel, thread apps.ID) bool {
	return p.channel == channel && (thread == apps.ID{} || p.thread == thread)
}

func where(all []post, keep func(post) bool) []post {
	return slices.DeleteFunc(slices.Clone(all), func(p post) bool { return !keep(p) })
}

func within(all []post, channel, thread apps.ID) []post {
	return where(all, func(p post) bool { return p.isIn(channel, thread) })
}

func inAny(all []post, channels []apps.ID) []post {
	return where(all, func(p post) bool { return slices.Contains(channels, p.channel) })
}

// unreadCounts counts the unread messages, and those of them that mention the user.
func unreadCounts(s *apps.Scene, all []post) (unread, mentions int) {
	all = where(all, func(p post) bool { return p.unread })
	return len(all), len(where(all, func(p post) bool { return slices.Contains(p.mentions, s.User) }))
}

// givenProject returns the newest name that a channel's project was given.
func givenProject(s *apps.Scene, channel apps.ID) (name string) {
	for _, e := range s.Graph.ByTime(s.Sources(channel, "project_of", "ChatProject")) {
		name = s.Text(e, "name")
	}
	return name
}

// project is a goal and its title, or a name, or zero for none.
type project struct {
	goal apps.ID
	name string
}

func projectOf(s *apps.Scene, channel apps.ID) project {
	p := project{name: givenProject(s, channel)}
	for _, link := range s.Links(channel) {
		if other := link["element"].(apps.ID); link["direction"] == "out" && link["space"] == nil && s.Is(other, "Goal") {
			p = project{other, link["title"].(string)}
		}
	}
	return p
}

// byActivity returns the live channels in the order in which a reader meets them who reads all messages backwards, and then
// the empty ones.
func byActivity(s *apps.Scene) (order []apps.ID) {
	meet := func(channel apps.ID) {
		if s.Is(channel, "Channel") && !slices.Contains(order, channel) {
			order = append(order, channel)
		}
	}
	for _, p := range slices.Backward(scan(s)) {
		meet(p.channel)
	}
	for _, channel := range s.All("Channel") {
		meet(channel)
	}
	return order
}

// ownAttachments returns the attachments that a message's author gave it.
func ownAttachments(s *apps.Scene, message apps.ID) []apps.ID {
	return slices.DeleteFunc(s.Sources(message, "attached_to", "Attachment"), func(e apps.ID) bool { return s.Creator(e) != s.Creator(message) })
}
