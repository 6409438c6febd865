package hub

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Types of elements, and the kind that beacons sign.
const (
	feedType         = "Feed"
	notificationType = "Notification"
	digestType       = "Digest"
	follows          = "follows"

	publishDigest = "publish_digest"
)

// Limits.
const (
	maxMembers       = 32
	maxFollows       = 32
	maxListedFeeds   = limits.HubFeeds // of the user's own, and of others
	maxDigestSeconds = 24 * 60 * 60
	defaultItems     = limits.HubItems
	maxItems         = 100                     // of a page, and of the notifications, whose ids must fit in one register
	window           = limits.HubWindow        // the events over which groups and priorities are computed
	selectedRows     = max(window, maxItems+1) // enough for the window, and for the longest page and its field more
	maxGroups        = limits.HubGroups
)

// Module returns the module.
func Module() module.Module {
	members := kit.Custom("a list of at most 32 identity keys", func(all [][]byte) bool {
		return len(all) <= maxMembers && allOfLength(all, len(op.Key{}))
	}).Optional()
	events := kit.Custom("a list of any of node_created, node_updated, relation_created and agent_event", func(all []string) bool {
		return len(all) <= int(eventKinds) && !slices.ContainsFunc(all, func(name string) bool { return !slices.Contains(eventNames(), name) })
	}).Optional()
	items := kit.Custom("a list of at most 100 item ids of 33 bytes", func(all [][]byte) bool {
		return len(all) <= maxItems && allOfLength(all, len(op.Element{}))
	}).Optional()
	name, feed, limit := kit.Text(1, 100), kit.Element(feedType), kit.Int(1, maxItems).Optional()
	seconds := kit.Int(0, maxDigestSeconds).Optional()
	return kit.App{
		Name: "hub",
		Types: []kit.Type{
			{
				Name: feedType, Create: kit.Anyone(), Delete: kit.CreatorOrAdmin(),
				Registers: []kit.Props{{By: kit.AtCreation(), Names: []string{"scope"}}, {By: kit.CreatorOrAdmin(), Names: settings()}},
				Relations: []kit.Relation{{Name: follows, Create: kit.Creator(), Delete: kit.Creator()}},
			},
			{Name: notificationType, Create: kit.Anyone(), Registers: kit.Registers(kit.AtCreation(), "items")},
			{Name: digestType, Create: kit.Anyone(), Registers: kit.Registers(kit.AtCreation(), "totals")},
		},
		Writes: map[string]kit.Write{
			"create_feed": {Draft: createFeed, Fields: kit.Fields{
				"scope": kit.OneOf(personal, team, guild), "name": name, "members": members, "events": events, "digest_seconds": seconds,
			}},
			"configure_feed": {Draft: configureFeed, Fields: kit.Fields{
				"feed": feed, "name": name.Optional(), "members": members, "events": events, "digest_seconds": seconds,
			}},
			"delete_feed":    kit.Deletion("feed", feedType),
			"follow_element": {Draft: follow, Fields: kit.Fields{"feed": feed, "element": kit.Element()}},
			// The element is given as bytes, since it may have been deleted.
			"unfollow_element":        {Draft: unfollow, Fields: kit.Fields{"feed": feed, "element": kit.Bytes(33, 33)}},
			"mark_notifications_read": {Draft: markRead, Fields: kit.Fields{"items": items}},
			publishDigest:             {Draft: requestDigest, Fields: kit.Fields{}},
		},
		Views: map[string]kit.View{
			"view_hub":  {Render: viewHub, Fields: kit.Fields{"limit": limit}},
			"view_feed": {Render: viewFeed, Fields: kit.Fields{"feed": feed, "limit": limit, "before": kit.Element().Optional()}},
		},
		Analyses: map[string]kit.Analysis{
			"analyze_priorities": {Ask: askPriorities, Fields: kit.Fields{"feed": feed.Optional(), "rounds": kit.Rounds()}},
		},
		Service: startAggregation,
	}.Module()
}

// settings lists the registers of a feed that can change.
func settings() []string { return []string{"name", "members", "events", "digest_seconds"} }

func allOfLength(all [][]byte, n int) bool {
	return !slices.ContainsFunc(all, func(b []byte) bool { return len(b) != n })
}

func createFeed(_ *kit.Space, a kit.Args, d *kit.Draft) error {
	d.SetGiven(d.Create(feedType), a, append(settings(), "scope")...)
	return nil
}

func configureFeed(_ *kit.Space, a kit.Args, d *kit.Draft) error {
	if d.SetGiven(a.Element("feed"), a, settings()...); len(d.Mutations) == 0 {
		return step.DenyNoChange.Errorf("give at least one of name, members, events and digest_seconds")
	}
	return nil
}

func follow(s *kit.Space, a kit.Args, d *kit.Draft) error {
	switch followed := feedOf(s, a.Element("feed")).follows; {
	case slices.Contains(followed, a.Element("element")):
		return step.DenyNoChange.Errorf("the feed already follows the element")
	case len(followed) == maxFollows:
		return step.DenyInvalid.Errorf("the feed already follows %d elements; unfollow one first", maxFollows)
	}
	d.Relate(a.Element("feed"), follows, a.Element("element"))
	return nil
}

func unfollow(s *kit.Space, a kit.Args, d *kit.Draft) error {
	for _, x := range followEdges(s, a.Element("feed")) {
		if x.Vertex == op.Element(a.Bytes("element")) && len(d.Mutations) < op.MaxMutations {
			d.Delete(x.Relation)
		}
	}
	if len(d.Mutations) == 0 {
		return step.DenyNoChange.Errorf("the feed does not follow the element")
	}
	return nil
}

func markRead(s *kit.Space, a kit.Args, d *kit.Draft) error {
	x, given := indexOf(s), kit.Get[[][]byte](a, "items")
	var items []op.Element
	for _, e := range notificationsOf(s, x).first(maxItems) {
		named := slices.ContainsFunc(given, func(id []byte) bool { return op.Element(id) == e.id })
		if !x.isRead(e) && (named || !a.Has("items")) {
			items = append(items, e.id)
		}
	}
	if len(items) == 0 {
		return step.DenyNoChange.Errorf("there is no such unread notification")
	}
	d.Set(d.Create(notificationType), "items", items)
	return nil
}

func requestDigest(s *kit.Space, _ kit.Args, d *kit.Draft) error {
	x := indexOf(s)
	if x.covered(s, len(x.entries)) {
		return step.DenyNoChange.Errorf("there is no activity that a digest does not cover")
	}
	x.draftDigest(d)
	return nil
}
