package chat

import (
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/app/chat"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// maxPreview is the number of characters that a channel's card shows of its latest message.
const maxPreview = limits.PreviewLength

// orNull returns an element, or nil if it is zero.
func orNull(e op.Element) any {
	if isZero(e) {
		return nil
	}
	return e
}

func messageCards(s *kit.Space, x *index, messages timeline) []cbor.RawMessage {
	cards := make([]cbor.RawMessage, len(messages))
	for i, listed := range messages {
		cards[i] = s.Card("message", listed.id, func() kit.Object {
			s.Use(listed.id)
			m := x.messages[listed.id]
			card := kit.Object{
				"message": m.id, "channel": m.channel, "thread": orNull(m.thread), "author": m.author, "clock": m.clock,
				"text": s.Text(m.id, "text"), "edited": kit.Decode[bool](s, m.id, "edited"), "unread": m.isUnread(),
				"mentions": m.mentioned, "reactions": reactions(s, m.id), "attachments": attachments(s, m),
				"links": s.Links(m.id), "hints": s.Hints(m.id),
			}
			if s.Schema() >= timeSchema {
				card["time"] = s.Creation(m.id).WallMS
			}
			return card
		})
	}
	return cards
}

// reactions counts the users who gave each emoji. The rules ensure that a reaction names its author.
func reactions(s *kit.Space, message op.Element) (all []kit.Object) {
	var tallies []chat.Tally
	g := s.Graph(message)
	for _, value := range g.Set(message, "reactions") {
		var r struct {
			_     struct{} `cbor:",toarray"`
			Emoji string
			Who   op.Key
		}
		if cbor.Unmarshal(value, &r) != nil {
			continue
		}
		tallies = chat.AddToTallies(g, tallies, r.Emoji, r.Who[:])
	}
	for _, t := range tallies {
		all = append(all, kit.Object{"emoji": t.Emoji, "count": len(t.Users), "mine": t.Users[string(s.Me[:])]})
	}
	return all
}

// attachments returns those that the message's author added. The rules let anyone create one.
func attachments(s *kit.Space, m *message) (all []kit.Object) {
	for _, e := range s.Sources(m.id, attachedTo, attachmentType) {
		if s.Creator(e) == m.author {
			all = append(all, kit.Object{
				"attachment": e, "name": s.Text(e, "name"), "media_type": s.Text(e, "media_type"),
				"size": s.Int(e, "size", 0, maxSize), "hash": kit.Decode[[]byte](s, e, "hash"),
			})
		}
	}
	return all
}

// withCounts adds the counts of a stream to a card.
func withCounts(st *stream, card kit.Object) kit.Object {
	card["count"], card["unread"], card["unread_mentions"] = len(st.messages), len(st.unread), st.unreadMentions
	return card
}

func threadCard(s *kit.Space, x *index, e op.Element) cbor.RawMessage {
	return s.Card("thread", e, func() kit.Object {
		s.Use(e)
		st := x.stream(place{x.threads[e].channel, e})
		return withCounts(st, kit.Object{"thread": e, "title": s.Text(e, "title"), "links": s.Links(e), "hints": s.Hints(e)})
	})
}

// project is a goal with its title, or only a name. The zero project is none.
type project struct {
	goal op.Element
	name string
}

func (p project) object() kit.Object { return kit.Object{"goal": orNull(p.goal), "name": p.name} }

// channelProject returns the live goal of its own space with the newest link from a channel, or else the name that it was given.
func channelProject(s *kit.Space, channel op.Element) project {
	for _, link := range slices.Backward(s.ListLinks(channel)) {
		if link.Direction == "out" && link.Type == "Goal" && link.Space == nil {
			return project{link.Element, link.Title}
		}
	}
	return project{name: projectName(s, channel)}
}

// projectName returns the newest name that a channel's project was given, or "".
func projectName(s *kit.Space, channel op.Element) string {
	if given := s.ByTime(s.Sources(channel, projectOf, projectType)); len(given) > 0 {
		return s.Text(given[len(given)-1], "name")
	}
	return ""
}

// channelEntry is a live channel in the index by project.
type channelEntry struct {
	id      op.Element
	project project
	stream  *stream
	card    kit.Object
}

func entryOf(s *kit.Space, x *index, e op.Element) *channelEntry {
	return kit.Memo(s, "channel entry", e, func() *channelEntry {
		s.Use(e)
		c := &channelEntry{id: e, project: channelProject(s, e), stream: x.stream(place{channel: e})}
		c.card = withCounts(c.stream, kit.Object{"channel": e, "name": s.Text(e, "name"), "project": nil, "latest": nil, "hints": s.Hints(e)})
		if c.project != (project{}) {
			c.card["project"] = c.project.object()
		}
		if m := c.stream.messages.latest(); m != nil {
			text := []rune(s.Text(m.id, "text"))
			c.card["latest"] = kit.Object{"message": m.id, "author": m.author, "clock": m.clock, "text": string(text[:min(len(text), maxPreview)])}
		}
		return c
	})
}

func channelCards(s *kit.Space, x *index, channels []*channelEntry) (cards []cbor.RawMessage) {
	for _, c := range channels {
		cards = append(cards, s.Card("channel", c.id, func() kit.Object { return entryOf(s, x, c.id).card }))
	}
	return cards
}
