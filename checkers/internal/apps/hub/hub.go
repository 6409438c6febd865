// Package hub describes the application Hub. Its oracle derives all activity anew from the operations of a state.
package hub

import (
	"bytes"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

const (
	creatorOrAdmin = model.ItsCreator | model.AdminsAndUp
	digestKind     = "publish_digest"
)

func eventNames() []string {
	return []string{"node_created", "node_updated", "relation_created", "agent_event"}
}

// App describes it.
func App() apps.App {
	settings := []string{"name", "members", "events", "digest_seconds"}
	record := func(register string) model.VertexRules {
		return model.VertexRules{Permissions: model.Permissions{Create: apps.By(model.AnyWriter), Props: apps.Registers(nil, model.CreatingOp, register)}}
	}
	name, limit := apps.TextOf(1, 100), apps.IntRange(1, 100)
	members, events, seconds := apps.KeyList(0, 32), shortList(4, apps.OneOf(eventNames()...)), apps.IntRange(0, 86400)
	following := apps.Fields{"feed": apps.ElementID, "element": apps.ElementID}
	return apps.Projection{
		Name: "hub",
		Meanings: apps.Meanings{
			"feed":           "the feed",
			"name":           "name of the feed",
			"members":        "the users of a team, as groups or host numbers",
			"events":         "any of node_created, node_updated, relation_created and agent_event; empty means all",
			"digest_seconds": "how long after new activity beacons sign a digest; 0 means that this feed asks for none",
		},
		Types: map[string]model.VertexRules{
			"Feed": {
				Permissions: model.Permissions{
					Create: apps.By(model.AnyWriter), Delete: apps.By(creatorOrAdmin),
					Props: apps.Registers(apps.Registers(nil, model.CreatingOp, "scope"), creatorOrAdmin, settings...),
				},
				Relations: map[string]model.RelationRules{
					"follows": {Permissions: model.Permissions{Create: apps.By(model.ItsCreator), Delete: apps.By(model.ItsCreator)}},
				},
			},
			"Notification": record("items"),
			"Digest":       record("totals"),
		},
		Writes: map[string]apps.WriteSpec{
			"create_feed": {
				About:    "Creates a feed of activity. Needs release 4.",
				Meanings: apps.Meanings{"scope": "personal, team or guild"},
				Required: apps.Fields{"name": name, "scope": apps.OneOf("personal", "team", "guild")},
				Optional: apps.Fields{"members": members, "events": events, "digest_seconds": seconds},
				Says:     apps.Creates("Feed", slices.Concat(settings, []string{"scope"})),
			},
			"configure_feed": {
				About:    "Changes the settings of a feed. Its creator and admins may.",
				Required: apps.Fields{"feed": apps.ElementID},
				Optional: apps.Fields{"name": name, "members": members, "events": events, "digest_seconds": seconds},
				Names:    map[string][]string{"feed": {"Feed"}}, Says: apps.Sets("feed", settings...),
				Denial: func(s *apps.Scene, f apps.Values) string {
					if !slices.ContainsFunc(settings, f.Has) {
						return "it changes nothing"
					}
					return s.Forbids(creatorOrAdmin, f.Element("feed"))
				},
			},
			"delete_feed": apps.Deletion("feed", creatorOrAdmin, "Feed").Described(
				"Deletes a feed. Its creator and admins may.", nil),
			"follow_element": {
				About:    "Adds the activity of an element, and of what is filed under it, to one of the user's feeds.",
				Meanings: apps.Meanings{"element": "the element, as $name of the step that created it"},
				Required: following, Names: map[string][]string{"feed": {"Feed"}, "element": nil}, Denial: cannotFollow,
				Says: apps.Mutations(apps.Mutation{model.CreateRelation, "follows", apps.Field("feed"), apps.Field("element")}),
			},
			"unfollow_element": {
				About:    "Removes a followed element from one of the user's feeds.",
				Meanings: apps.Meanings{"element": "the element, as $name of the step that created it"},
				Required: following,
				Names:    map[string][]string{"feed": {"Feed"}},
				Denial:   cannotUnfollow,
				Effect:   unfollowed,
			},
			"mark_notifications_read": {
				About:    "Marks notifications as read.",
				Meanings: apps.Meanings{"items": "their items; if left out, all"},
				Optional: apps.Fields{"items": shortList(100, apps.ElementID)}, Denial: nothingToMark, Effect: marked,
			},
			digestKind: {
				About:     "Signs a digest of the space's activity, as beacons do unasked.",
				ByService: true,
				Denial:    func(s *apps.Scene, _ apps.Values) string { return activityOf(s).needsNoDigest() },
				Effect:    func(before, _ *apps.Scene, _ apps.Values, o *model.Operation) string { return misstates(o, before) },
			},
		},
		Views: map[string]apps.ViewSpec{
			"view_hub": {
				About:     "Shows the space's activity, with the user's feeds and notifications. Needs release 4.",
				Meanings:  apps.Meanings{"limit": "how many items and notifications to show; 20 if left out"},
				ForAgents: true,
				Optional:  apps.Fields{"limit": limit}, Render: viewHub,
			},
			"view_feed": {
				About: "Shows a page of a feed, with its groups, digests and priorities. Needs release 4.",
				Meanings: apps.Meanings{
					"before": "the last item of the previous page",
					"limit":  "how many items to show; 20 if left out",
				},
				ForAgents: true,
				Required:  apps.Fields{"feed": apps.ElementID},
				Optional:  apps.Fields{"limit": limit, "before": apps.ElementID},
				Render:    viewFeed,
			},
		},
		Invariants: invariants(),
		NewOracle:  newBeaconOracle,
	}.App()
}

func shortList(most int, item apps.Validator) apps.Validator {
	return func(raw cbor.RawMessage) string {
		if len(apps.As[[]cbor.RawMessage](raw)) > most {
			return "has too many items"
		}
		return apps.ListOf(item)(raw)
	}
}

func cannotFollow(s *apps.Scene, f apps.Values) string {
	if all := followedBy(s, f.Element("feed")); len(all) >= maxFollows || slices.Contains(all, f.Element("element")) {
		return "the feed follows that already, or too much"
	}
	return s.Forbids(model.ItsCreator, f.Element("feed"))
}

func cannotUnfollow(s *apps.Scene, f apps.Values) string {
	if !slices.Contains(followedBy(s, f.Element("feed")), f.Element("element")) {
		return "the feed does not follow that"
	}
	return s.Forbids(model.ItsCreator, f.Element("feed"))
}

func unfollowed(before, after *apps.Scene, f apps.Values, _ *model.Operation) string {
	want := slices.DeleteFunc(followedBy(before, f.Element("feed")), func(e apps.ID) bool { return e == f.Element("element") })
	if !slices.Equal(want, followedBy(after, f.Element("feed"))) {
		return "that does not remove exactly that element from the feed"
	}
	return ""
}

// toMark returns the notifications that a request must mark as read.
func toMark(s *apps.Scene, f apps.Values) (ids []apps.ID) {
	a := activityOf(s)
	for _, e := range a.notifications(maxNotifications) {
		if !a.read[e.id] && (!f.Has("items") || slices.Contains(apps.As[[]apps.ID](f["items"]), e.id)) {
			ids = append(ids, e.id)
		}
	}
	return ids
}

func nothingToMark(s *apps.Scene, f apps.Values) string {
	if len(toMark(s, f)) == 0 {
		return "it names no unread notification"
	}
	return ""
}

func marked(before, after *apps.Scene, f apps.Values, o *model.Operation) string {
	mark := model.ElementOf(o, 0)
	if !after.Is(mark, "Notification") || !bytes.Equal(after.Graph.Register(mark, "items"), apps.EncodeView(toMark(before, f))) {
		return "that does not mark exactly the requested notifications"
	}
	return ""
}
