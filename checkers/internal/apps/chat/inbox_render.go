package chat

import (
	"bytes"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
)

// contextSchema is the schema that added view_message and the time of a message.
const contextSchema = 5

func head[T any](list []T, n int) []T { return list[:min(len(list), n)] }
func tail[T any](list []T, n int) []T { return list[len(list)-min(len(list), n):] }

func idOrNull(e apps.ID) any {
	if e == (apps.ID{}) {
		return nil
	}
	return e
}

func renderPosts(s *apps.Scene, all []post) (list []apps.Object) {
	for _, p := range all {
		var files []apps.Object
		for _, e := range ownAttachments(s, p.id) {
			files = append(files, apps.Object{
				"attachment": e, "name": s.Text(e, "name"), "media_type": s.Text(e, "media_type"),
				"size": s.Int(e, "size", 0, maxFileSize), "hash": apps.As[[]byte](s.Graph.Register(e, "hash")),
			})
		}
		card := apps.Object{
			"message": p.id, "channel": p.channel, "thread": idOrNull(p.thread), "author": p.author, "clock": s.Clock(p.id),
			"text": s.Text(p.id, "text"), "edited": apps.As[bool](s.Graph.Register(p.id, "edited")), "unread": p.unread,
			"mentions": p.mentions, "reactions": renderReactions(s, p.id), "attachments": files, "links": s.Links(p.id), "hints": s.Hints(p.id),
		}
		if s.Schema() >= contextSchema {
			card["time"] = s.Graph.Creator(p.id).Header.Wall
		}
		list = append(list, card)
	}
	return list
}

// renderReactions returns the counts of view_chat, and whether the user is among each.
func renderReactions(s *apps.Scene, message apps.ID) (list []apps.Object) {
	values := apps.As[[]cbor.RawMessage](s.Graph.Value(message, "reactions", "set"))
	for _, r := range renderMessage(s.Graph, message).Reactions {
		mine := slices.ContainsFunc(values, func(raw cbor.RawMessage) bool {
			var emoji string
			pair := apps.As[[]cbor.RawMessage](raw)
			if len(pair) != 2 || cbor.Unmarshal(pair[0], &emoji) != nil || apps.As[decode.Key](pair[1]) != s.User {
				return false
			}
			return views.EmojiKey(emoji, s.Graph.Folds()) == views.EmojiKey(r.Emoji, s.Graph.Folds())
		})
		list = append(list, apps.Object{"emoji": r.Emoji, "count": r.Count, "mine": mine})
	}
	return list
}

// withUnread adds the unread counts of some messages to a part of a view.
func withUnread(s *apps.Scene, all []post, part apps.Object) apps.Object {
	part["unread"], part["unread_mentions"] = unreadCounts(s, all)
	return part
}

func renderChannelCard(s *apps.Scene, channel apps.ID) apps.Object {
	all := within(scan(s), channel, apps.ID{})
	card := apps.Object{"channel": channel, "name": s.Text(channel, "name"), "count": len(all), "hints": s.Hints(channel), "project": nil, "latest": nil}
	if p := projectOf(s, channel); p != (project{}) {
		card["project"] = apps.Object{"goal": idOrNull(p.goal), "name": p.name}
	}
	for _, p := range tail(all, 1) {
		text := string(head([]rune(s.Text(p.id, "text")), s.Limit(truth.PreviewLength)))
		card["latest"] = apps.Object{"message": p.id, "author": p.author, "clock": s.Clock(p.id), "text": text}
	}
	return withUnread(s, all, card)
}

func renderChannelCards(s *apps.Scene, channels []apps.ID) (cards []apps.Object) {
	for _, channel := range channels {
		cards = append(cards, renderChannelCard(s, channel))
	}
	return cards
}

func viewInbox(s *apps.Scene, f apps.Values) apps.Object {
	channels := byActivity(s)
	var projects []apps.Object
	for _, first := range channels {
		p := projectOf(s, first)
		members := slices.DeleteFunc(slices.Clone(channels), func(e apps.ID) bool { return projectOf(s, e) != p })
		if p != (project{}) && members[0] == first {
			entry := apps.Object{"goal": idOrNull(p.goal), "name": p.name, "channels": len(members)}
			projects = append(projects, withUnread(s, inAny(scan(s), members), entry))
		}
	}
	return withUnread(s, inAny(scan(s), channels), apps.Object{
		"channel_count": len(channels), "channels": renderChannelCards(s, head(channels, s.PageLength(f, "limit"))), "projects": projects,
	})
}

// threadsOf returns the live threads of a channel.
func threadsOf(s *apps.Scene, channel apps.ID) []apps.ID {
	return slices.DeleteFunc(s.All("Thread"), func(t apps.ID) bool { return filedUnder(s, t, "in_channel") != channel })
}

// page returns the messages that view_channel lists, and whether it finds its channel and thread.
func page(s *apps.Scene, f apps.Values) (listed []post, found bool) {
	channel, thread := f.Element("channel"), f.Element("thread")
	if !s.Is(channel, "Channel") || f.Has("thread") && !slices.Contains(threadsOf(s, channel), thread) {
		return nil, false
	}
	all := within(scan(s), channel, thread)
	return tail(head(all, max(len(all)-int(f.Int("skip")), 0)), s.PageLength(f, "last")), true
}

func viewChannel(s *apps.Scene, f apps.Values) apps.Object {
	channel := f.Element("channel")
	listed, found := page(s, f)
	if !found {
		return apps.Object{"channel": channel, "found": false}
	}
	all := within(scan(s), channel, apps.ID{})
	var threads, participants []apps.Object
	for _, t := range tail(threadsOf(s, channel), s.Limit(truth.ChannelThreads)) {
		inside := within(all, channel, t)
		threads = append(threads, withUnread(s, inside, apps.Object{
			"thread": t, "title": s.Text(t, "title"), "count": len(inside), "links": s.Links(t), "hints": s.Hints(t),
		}))
	}
	var authors []decode.Key
	for _, p := range all {
		authors = append(authors, p.author)
	}
	slices.SortFunc(authors, func(a, b decode.Key) int { return bytes.Compare(a[:], b[:]) })
	for _, who := range slices.Compact(authors) {
		participants = append(participants, apps.Object{"who": who, "count": len(where(all, func(p post) bool { return p.author == who }))})
	}
	view := renderChannelCard(s, channel)
	view["found"], view["links"], view["threads"], view["messages"] = true, s.Links(channel), threads, renderPosts(s, listed)
	view["participants"], view["participant_count"] = head(participants, s.Limit(truth.ChannelAuthors)), len(participants)
	return view
}

// around returns the messages that view_message lists, or none if it does not find its message, and how many of the channel's or
// thread's it leaves out on either side.
func around(s *apps.Scene, f apps.Values) (listed []post, earlier, later int) {
	isWanted := func(p post) bool { return p.id == f.Element("message") }
	wanted := where(inAny(scan(s), s.All("Channel")), isWanted)
	if len(wanted) == 0 || f.Has("thread") && !slices.Contains(threadsOf(s, wanted[0].channel), f.Element("thread")) {
		return nil, 0, 0
	}
	all := within(scan(s), wanted[0].channel, f.Element("thread"))
	at := slices.IndexFunc(all, isWanted)
	if at < 0 {
		return nil, 0, 0
	}
	for i, p := range all {
		switch {
		case int64(at-i) > f.Int("before"):
			earlier++
		case int64(i-at) > f.Int("after"):
			later++
		default:
			listed = append(listed, p)
		}
	}
	return listed, earlier, later
}

func viewMessage(s *apps.Scene, f apps.Values) apps.Object {
	listed, earlier, later := around(s, f)
	if len(listed) == 0 {
		return apps.Object{"message": f.Element("message"), "found": false}
	}
	return apps.Object{
		"message": f.Element("message"), "found": true, "messages": renderPosts(s, listed), "earlier": earlier, "later": later,
	}
}

// involving returns the user of view_chat_participant, and the messages in live channels by and about that user.
func involving(s *apps.Scene, f apps.Values) (who decode.Key, sent, mentioned []post) {
	if who = f.Identity("who"); !f.Has("who") {
		who = s.User
	}
	all := inAny(scan(s), s.All("Channel"))
	return who, where(all, func(p post) bool { return p.author == who }), where(all, func(p post) bool { return slices.Contains(p.mentions, who) })
}

func viewParticipant(s *apps.Scene, f apps.Values) apps.Object {
	who, sent, mentioned := involving(s, f)
	var channels []apps.Object
	for _, e := range s.All("Channel") {
		if by, about := len(within(sent, e, apps.ID{})), len(within(mentioned, e, apps.ID{})); by > 0 || about > 0 {
			channels = append(channels, apps.Object{"channel": e, "name": s.Text(e, "name"), "sent": by, "mentioned": about})
		}
	}
	last := s.PageLength(f, "last")
	return apps.Object{"who": who, "channels": channels, "sent": renderPosts(s, tail(sent, last)), "mentioned": renderPosts(s, tail(mentioned, last))}
}

// projectChannels returns the channels of view_chat_project.
func projectChannels(s *apps.Scene, f apps.Values) (channels []apps.ID) {
	for _, e := range byActivity(s) {
		p := projectOf(s, e)
		if byGoal := p.goal != (apps.ID{}); byGoal == f.Has("goal") && (byGoal && p.goal == f.Element("goal") || !byGoal && p.name == f.Text("name")) {
			channels = append(channels, e)
		}
	}
	return channels
}

func viewProject(s *apps.Scene, f apps.Values) apps.Object {
	channels := projectChannels(s, f)
	all := inAny(scan(s), channels)
	return withUnread(s, all, apps.Object{"channels": renderChannelCards(s, channels), "messages": renderPosts(s, tail(all, s.PageLength(f, "last")))})
}
