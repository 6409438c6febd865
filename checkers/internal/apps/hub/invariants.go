package hub

import (
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

func invariants() []apps.Invariant {
	both := []string{"view_hub", "view_feed"}
	return []apps.Invariant{
		{
			Name: "hub-events-once", Views: both, Check: eachEventOnce,
			Statement: "A page of a feed has each of its events exactly once, and none of an operation without effect.",
		},
		{
			Name: "hub-notifications", Views: []string{"view_hub"}, Check: notifiesRightly,
			Statement: "Notifications are other users' events, and are read exactly if the user has marked them, in the Hub or in Chat.",
		},
		{
			Name: "hub-mentions", Views: []string{"view_hub"}, Check: notifiesOfMentions, AddedLater: true,
			Statement: "The unread mentions among the notifications are those that live messages have now, whatever else has happened since.",
		},
		{
			Name: "hub-edits-condensed", Views: both, Check: editsAreCondensed, AddedLater: true,
			Statement: "A list has one item for all that a user has typed in a document, and one for a user's changes of a property.",
		},
		{
			Name: "hub-digests-disjoint", Views: both, Check: digestsAreDisjoint,
			Statement: "No event counts in two digests, or in one that misstates its causal past.",
		},
	}
}

func eachEventOnce(s *apps.Scene, view string, f, got apps.Values) string {
	a, items := activityOf(s), got.Maps("items")
	for _, item := range items {
		if id := item.Element("item"); !a.effective[apps.CreatorOf(id[:])] {
			return fmt.Sprintf("showed event %.6x, whose operation has no effect", id)
		}
	}
	for _, e := range first(a.selected(view, f), limitOf(s, f)) {
		if n := container.CountFunc(items, func(item apps.Values) bool { return item.Element("item") == e.id }); n != 1 {
			return fmt.Sprintf("showed the %s event of operation %s %d times", e.name, e.op, n)
		}
	}
	return ""
}

func notifiesRightly(s *apps.Scene, _ string, _, got apps.Values) string {
	for _, n := range got.Maps("notifications") {
		switch id := n.Element("item"); {
		case n.Identity("author") == s.User:
			return fmt.Sprintf("notified the user of the user's own event %.6x", id)
		case n.Bool("read") != activityOf(s).read[id]:
			return fmt.Sprintf("showed notification %.6x with read=%t", id, n.Bool("read"))
		}
	}
	return ""
}

func notifiesOfMentions(s *apps.Scene, _ string, f, got apps.Values) string {
	a := activityOf(s)
	var want, shown []apps.ID
	for _, e := range a.events {
		if e.op.User != s.User && !a.read[e.id] && a.beginsMention(e) {
			want = append(want, e.subject.Element)
		}
	}
	for _, n := range got.Maps("notifications") {
		if n.Text("reason") == "mention" && !n.Bool("read") {
			shown = append(shown, n.Map("subject").Element("element"))
		}
	}
	want = first(want, limitOf(s, f))
	if !slices.Equal(shown, want) {
		return fmt.Sprintf("showed unread mentions in the messages %.6x, not in %.6x", shown, want)
	}
	return ""
}

func editsAreCondensed(_ *apps.Scene, _ string, _, got apps.Values) string {
	for _, list := range []string{"items", "notifications"} {
		seen := map[series]bool{}
		for _, item := range got.Maps(list) {
			subject, project := item.Map("subject").Element("element"), item.Map("project").Element("element")
			key, ok := seriesOf(item.Identity("author"), item.Text("event"), item.Text("type"), item.Text("detail"), subject, project)
			if ok && seen[key] {
				return fmt.Sprintf("listed several edits of %.6x by one user among its %s", key.about, list)
			}
			seen[key] = true
		}
	}
	return ""
}

func digestsAreDisjoint(s *apps.Scene, view string, f, got apps.Values) string {
	a, counted := activityOf(s), got.Int("pending")
	for _, shown := range got.Maps("digests") {
		id := shown.Element("digest")
		if shown.Int("events") > 0 && !slices.ContainsFunc(a.digests, func(d *digest) bool { return d.Element == id && d.exact }) {
			return fmt.Sprintf("counted events in digest %.6x, which misstates its past", id)
		}
		counted += shown.Int("events")
	}
	if want := len(first(a.selected(view, f), a.Limit(truth.HubWindow))); counted != int64(want) || got.Int("pending") < 0 {
		return fmt.Sprintf("counted %d events in digests and %d as pending, but there are %d", counted-got.Int("pending"), got.Int("pending"), want)
	}
	return ""
}
