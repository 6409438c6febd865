package chat

import (
	"cmp"
	"maps"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

const (
	defaultListed   = limits.PageItems      // without limit or last
	maxThreads      = limits.ChannelThreads // that the view of a channel lists
	maxParticipants = limits.ChannelAuthors
)

func listed(a kit.Args, field string) int { return cmp.Or(int(a.Int(field)), defaultListed) }

// activeChannels returns the live channels, that with the latest message first. Empty ones follow in order of creation.
func activeChannels(s *kit.Space, x *index) (all []*channelEntry) {
	for _, e := range s.All(channelType) {
		all = append(all, entryOf(s, x, e))
	}
	activity := func(c *channelEntry) (latest position) {
		if m := c.stream.messages.latest(); m != nil {
			latest = m.position
		}
		return latest
	}
	slices.SortStableFunc(all, func(a, b *channelEntry) int { return activity(b).compare(activity(a)) })
	return all
}

// withTotals adds the unread counts of some channels to a view.
func withTotals(channels []*channelEntry, view kit.Object) kit.Object {
	unread, mentions := 0, 0
	for _, c := range channels {
		unread, mentions = unread+len(c.stream.unread), mentions+c.stream.unreadMentions
	}
	view["unread"], view["unread_mentions"] = unread, mentions
	return view
}

func viewInbox(s *kit.Space, a kit.Args) kit.Object {
	x := indexOf(s)
	channels := activeChannels(s, x)
	var order []project
	members := map[project][]*channelEntry{}
	for _, c := range channels {
		if members[c.project] == nil && c.project != (project{}) {
			order = append(order, c.project)
		}
		members[c.project] = append(members[c.project], c)
	}
	projects := make([]kit.Object, len(order))
	for i, p := range order {
		projects[i] = withTotals(members[p], p.object())
		projects[i]["channels"] = len(members[p])
	}
	shown := channels[:min(len(channels), listed(a, "limit"))]
	return withTotals(channels, kit.Object{"channel_count": len(channels), "channels": channelCards(s, x, shown), "projects": projects})
}

func viewChannel(s *kit.Space, a kit.Args) kit.Object {
	x, at := indexOf(s), place{a.Element("channel"), a.Element("thread")}
	if s.Use(at.channel); s.TypeOf(at.channel) != channelType || a.Has("thread") && x.threads[at.thread].channel != at.channel {
		return kit.Object{"channel": at.channel, "found": false}
	}
	c := x.channel(at.channel)
	var threads []cbor.RawMessage
	for _, t := range c.threads[max(len(c.threads)-maxThreads, 0):] {
		threads = append(threads, threadCard(s, x, t.id))
	}
	type participant struct {
		Who   op.Key `cbor:"who"`
		Count int    `cbor:"count"`
	}
	participants := make([]participant, min(len(c.authors), maxParticipants))
	for i := range participants {
		participants[i] = participant{c.authors[i], len(c.sent[c.authors[i]])}
	}
	messages := x.stream(at).messages
	messages = messages[:max(len(messages)-int(a.Int("skip")), 0)].last(listed(a, "last"))
	view := kit.Object{
		"found": true, "links": s.Links(at.channel), "threads": threads, "messages": messageCards(s, x, messages),
		"participants": participants, "participant_count": len(c.authors),
	}
	maps.Copy(view, entryOf(s, x, at.channel).card)
	return view
}

func viewParticipant(s *kit.Space, a kit.Args) kit.Object {
	x, who, last := indexOf(s), s.Me, listed(a, "last")
	if a.Has("who") {
		who = a.Identity("who")
	}
	var channels []kit.Object
	var sent, mentioned []timeline
	for _, e := range s.All(channelType) {
		s.Use(e)
		if c := x.channel(e); len(c.sent[who])+len(c.mentioned[who]) > 0 {
			sent, mentioned = append(sent, c.sent[who]), append(mentioned, c.mentioned[who])
			channels = append(channels, kit.Object{
				"channel": e, "name": s.Text(e, "name"), "sent": len(c.sent[who]), "mentioned": len(c.mentioned[who]),
			})
		}
	}
	return kit.Object{
		"who": who, "channels": channels,
		"sent": messageCards(s, x, merge(sent, last)), "mentioned": messageCards(s, x, merge(mentioned, last)),
	}
}

func viewProject(s *kit.Space, a kit.Args) kit.Object {
	x := indexOf(s)
	channels := slices.DeleteFunc(activeChannels(s, x), func(c *channelEntry) bool {
		if a.Has("goal") {
			return isZero(c.project.goal) || c.project.goal != a.Element("goal")
		}
		return c.project != project{name: a.Text("name")}
	})
	var timelines []timeline
	for _, c := range channels {
		timelines = append(timelines, c.stream.messages)
	}
	messages := messageCards(s, x, merge(timelines, listed(a, "last")))
	return withTotals(channels, kit.Object{"channels": channelCards(s, x, channels), "messages": messages})
}
