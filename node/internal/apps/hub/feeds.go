package hub

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// The scopes of feeds.
const personal, team, guild = "personal", "team", "guild"

// feed holds the settings of a Feed, made valid.
type feed struct {
	id      op.Element
	scope   string
	creator op.Key
	members []op.Key
	kinds   []eventKind
	follows []op.Element // oldest first
	seconds int64

	selection selection // its events for a user to whom it is shown
}

// feedOf returns the settings of a live feed.
func feedOf(s *kit.Space, e op.Element) *feed {
	return kit.Memo(s, "feed", e, func() *feed {
		f := &feed{
			id: e, scope: s.OneOf(e, "scope", personal, team, guild), creator: s.Creator(e),
			seconds: s.Int(e, "digest_seconds", 0, maxDigestSeconds),
		}
		for _, key := range kit.Decode[[][]byte](s, e, "members") {
			if len(key) == len(op.Key{}) && len(f.members) < maxMembers {
				f.members = append(f.members, op.Key(key))
			}
		}
		names := kit.Decode[[]string](s, e, "events")
		f.kinds = slices.DeleteFunc(allKinds(), func(k eventKind) bool { return !slices.Contains(names, k.String()) })
		if len(f.kinds) == 0 {
			f.kinds = allKinds()
		}
		for _, x := range followEdges(s, e) {
			if len(f.follows) < maxFollows && !slices.Contains(f.follows, x.Vertex) {
				f.follows = append(f.follows, x.Vertex)
			}
		}
		f.selection = selection{topics: f.topics(), kinds: f.kinds}
		return f
	})
}

// followEdges returns the relations of a feed to what it follows, including what is deleted: its history stays in the feed.
func followEdges(s *kit.Space, e op.Element) (edges []kit.Edge) {
	g := s.Graph(e)
	for _, r := range g.Outgoing(e, follows) {
		if v, _ := g.Get(r); ofApplications(v.Created, follows) {
			edges = append(edges, kit.Edge{Relation: r, Vertex: v.To})
		}
	}
	return edges
}

// belongsTo reports whether a user created the feed or is in its team.
func (f *feed) belongsTo(user op.Key) bool {
	return f.creator == user || f.scope == team && slices.Contains(f.members, user)
}

func (f *feed) shownTo(user op.Key) bool { return f.scope == guild || f.belongsTo(user) }

func (f *feed) followedTopics() (topics []topic) {
	for _, e := range f.follows {
		topics = append(topics, topic{class: underElement, element: e})
	}
	return topics
}

func (f *feed) topics() []topic {
	topics := append(f.followedTopics(), topic{class: byAuthor, author: f.creator})
	switch f.scope {
	case personal:
		topics = append(topics, topic{class: mentioningUser}, topic{class: underUser})
	case team:
		for _, member := range f.members {
			topics = append(topics, topic{class: byAuthor, author: member})
		}
	case guild:
		topics = []topic{{class: everything}}
	}
	return topics
}

// listedFeeds returns the user's newest feeds, and then the newest of the others that are shown to the user.
func listedFeeds(s *kit.Space) []*feed {
	return kit.Memo(s, "listed", op.Element{}, func() []*feed {
		var own, others []*feed
		for _, e := range slices.Backward(s.All(feedType)) {
			if f := feedOf(s, e); f.creator == s.Me {
				own = append(own, f)
			} else if f.shownTo(s.Me) {
				others = append(others, f)
			}
		}
		return slices.Concat(own[:min(len(own), maxListedFeeds)], others[:min(len(others), maxListedFeeds)])
	})
}

// notifications holds the newest events of other users that concern the user, and the unread mentions among all such events.
// Both lists are newest first.
type notifications struct {
	events, mentions []row
	unread           int // among the first maxItems

	// They were selected from these topics, at these counts of the index.
	topics               []topic
	changes, readChanges int
}

// holdFor reports whether selecting the notifications again would give the same.
func (n *notifications) holdFor(x *index, topics []topic) bool {
	return n.readChanges == x.readChanges && slices.Equal(n.topics, topics) && !x.changedSince(n.changes, topics)
}

func notificationsOf(s *kit.Space, x *index) *notifications {
	topics := kit.Memo(s, "notified topics", op.Element{}, func() []topic {
		all := []topic{{class: mentioningUser}, {class: underUser}}
		for _, f := range listedFeeds(s) {
			if f.belongsTo(s.Me) {
				all = append(all, f.followedTopics()...)
			}
		}
		return all
	})
	n := &x.notified
	if n.holdFor(x, topics) {
		return n
	}
	*n = notifications{events: n.events[:0], mentions: n.mentions[:0], topics: topics, changes: x.changes, readChanges: x.readChanges}
	sel := selection{topics: topics, kinds: allKinds(), onlyOthers: true, notifies: true}
	n.events = slices.AppendSeq(n.events, x.newest(sel, maxItems))
	if s.Schema() >= kit.PromiseSchema {
		sel.topics, sel.onlyUnread = topics[:1], true
		n.mentions = slices.AppendSeq(n.mentions, x.newest(sel, maxItems))
	}
	for _, e := range n.first(maxItems) {
		if !x.isRead(e) {
			n.unread++
		}
	}
	return n
}

// first returns up to some number of notifications, newest first. Unread mentions take precedence over newer events.
func (n *notifications) first(limit int) []*event {
	mentions := n.mentions[:min(len(n.mentions), limit)]
	chosen, room := make([]*event, 0, limit), limit-len(mentions)
	for i := 0; i < len(n.events) && room > 0; i++ {
		r := &n.events[i]
		for len(mentions) > 0 && mentions[0].after(r) {
			chosen, mentions = append(chosen, mentions[0].event), mentions[1:]
		}
		if len(mentions) == 0 || mentions[0].event != r.event {
			chosen, room = append(chosen, r.event), room-1
		}
	}
	for _, r := range mentions {
		chosen = append(chosen, r.event)
	}
	return chosen
}
