package hub

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

const (
	maxFollows       = 32
	maxNotifications = 100
)

func first[T any](list []T, n int) []T { return list[:min(len(list), n)] }

func limitOf(s *apps.Scene, f apps.Values) int {
	return cmp.Or(int(f.Int("limit")), s.Limit(truth.HubItems))
}

func scopeOf(s *apps.Scene, feed apps.ID) string {
	return s.OneOf(feed, "scope", "personal", "team", "guild")
}

func digestSeconds(s *apps.Scene, feed apps.ID) int64 { return s.Int(feed, "digest_seconds", 0, 86400) }

func membersOf(s *apps.Scene, feed apps.ID) (all []decode.Key) {
	for _, key := range apps.As[[][]byte](s.Graph.Register(feed, "members")) {
		if len(key) == len(decode.Key{}) {
			all = append(all, decode.Key(key))
		}
	}
	return first(all, 32)
}

func filterOf(s *apps.Scene, feed apps.ID) []string {
	given := apps.As[[]string](s.Graph.Register(feed, "events"))
	if valid := slices.DeleteFunc(eventNames(), func(name string) bool { return !slices.Contains(given, name) }); len(valid) > 0 {
		return valid
	}
	return eventNames()
}

// followedBy returns all that a feed follows, live or not. Only the first maxFollows count.
func followedBy(s *apps.Scene, feed apps.ID) (all []apps.ID) {
	for _, r := range s.Graph.Outgoing(feed, "follows") {
		if to := s.Graph.Target(r); s.Graph.Creator(r).Header.Schema >= apps.AppSchema && !slices.Contains(all, to) {
			all = append(all, to)
		}
	}
	return all
}

func inTeam(s *apps.Scene, feed apps.ID, user decode.Key) bool {
	return s.Creator(feed) == user || scopeOf(s, feed) == "team" && slices.Contains(membersOf(s, feed), user)
}

func isVisible(s *apps.Scene, feed apps.ID) bool {
	return s.Is(feed, "Feed") && (scopeOf(s, feed) == "guild" || inTeam(s, feed, s.User))
}

func listedFeeds(s *apps.Scene) (listed []apps.ID) {
	for _, own := range []bool{true, false} {
		feeds := slices.DeleteFunc(s.All("Feed"), func(e apps.ID) bool { return !isVisible(s, e) || (s.Creator(e) == s.User) != own })
		slices.Reverse(feeds)
		listed = append(listed, first(feeds, s.Limit(truth.HubFeeds))...)
	}
	return listed
}

func (a *activity) followedByUser() (all []apps.ID) {
	for _, feed := range listedFeeds(a.Scene) {
		if inTeam(a.Scene, feed, a.User) {
			all = append(all, first(followedBy(a.Scene, feed), maxFollows)...)
		}
	}
	return all
}

// notifications returns the n newest notifications. From schema 5 on, unread mentions take precedence.
func (a *activity) notifications(n int) []*event {
	followed := a.followedByUser()
	all := a.condensed(a.filter(func(e *event) bool {
		isSilent := e.op.User == a.User || a.followsChat && a.accompaniesMessage(e)
		return !isSilent && a.reason(e, followed) != ""
	}))
	urgent := func(e *event) bool { return a.Schema() >= apps.PromiseSchema && a.mentionsUser(e) && !a.read[e.id] }
	chosen := first(slices.Concat(apps.Where(all, urgent), slices.DeleteFunc(slices.Clone(all), urgent)), n)
	return apps.Where(all, func(e *event) bool { return slices.Contains(chosen, e) })
}

// selected returns the events of a view, newest first from the top of its page.
func (a *activity) selected(view string, f apps.Values) []*event {
	feed := f.Element("feed")
	if view == "view_hub" {
		return a.listed
	} else if !isVisible(a.Scene, feed) {
		return nil
	}
	scope, names, followed := scopeOf(a.Scene, feed), filterOf(a.Scene, feed), first(followedBy(a.Scene, feed), maxFollows)
	cursor := f.Element("before")
	top := a.History.Ops[apps.CreatorOf(cursor[:])]
	if f.Has("before") && (top == nil || !slices.Contains(a.Graph.Set.Ops, top)) {
		return nil
	}
	all := a.condensed(a.filter(func(e *event) bool {
		return slices.Contains(names, e.name) &&
			(scope == "guild" || inTeam(a.Scene, feed, e.op.User) || a.isUnder(e, followed) || scope == "personal" && a.reason(e, nil) != "")
	}))
	return apps.Where(all, func(e *event) bool {
		return !f.Has("before") || cmp.Or(cmp.Compare(e.op.Header.Clock, top.Header.Clock), bytes.Compare(e.id[:], cursor[:])) < 0
	})
}

func viewHub(s *apps.Scene, f apps.Values) apps.Object {
	a := activityOf(s)
	view, all, followed := a.page(a.selected("view_hub", f), limitOf(s, f)), a.notifications(maxNotifications), a.followedByUser()
	var feeds, shown []apps.Object
	for _, feed := range listedFeeds(s) {
		feeds = append(feeds, apps.Object{"feed": s.Summary(feed), "scope": scopeOf(s, feed), "creator": s.Creator(feed)})
	}
	for _, e := range a.notifications(limitOf(s, f)) {
		n := a.item(e)
		n["reason"], n["read"] = a.reason(e, followed), a.read[e.id]
		shown = append(shown, n)
	}
	view["totals"], view["feeds"], view["notifications"] = a.totals, feeds, shown
	view["unread"] = container.CountFunc(all, func(e *event) bool { return !a.read[e.id] })
	return view
}

func viewFeed(s *apps.Scene, f apps.Values) apps.Object {
	feed := f.Element("feed")
	if !isVisible(s, feed) {
		return apps.Object{"feed": s.Summary(feed), "visible": false}
	}
	var follows []apps.Object
	for _, e := range first(followedBy(s, feed), maxFollows) {
		follows = append(follows, s.Summary(e))
	}
	a := activityOf(s)
	view := a.page(a.selected("view_feed", f), limitOf(s, f))
	view["feed"], view["visible"], view["scope"], view["creator"] = s.Summary(feed), true, scopeOf(s, feed), s.Creator(feed)
	view["members"], view["events"], view["digest_seconds"] = membersOf(s, feed), filterOf(s, feed), digestSeconds(s, feed)
	view["follows"], view["links"], view["hints"] = follows, s.Links(feed), s.Hints(feed)
	return view
}

func (a *activity) item(e *event) apps.Object {
	item := apps.Object{
		"item": e.id, "event": e.name, "kind": e.op.Kind, "author": e.op.User, "clock": e.op.Header.Clock, "time": e.op.Header.Wall,
		"detail": e.detail, "count": e.count, "app": apps.AppOf(e.subject.Name), "type": e.subject.Name,
		"subject": a.Summary(e.subject.Element), "project": a.Summary(a.project(e)), "target": nil,
	}
	if e.name == "relation_created" {
		item["target"] = a.Summary(e.target)
	}
	return item
}

// period returns the index of the oldest exact digest that follows an event, or -1.
func (a *activity) period(e *event) int {
	for i, d := range slices.Backward(a.digests) {
		if d.exact && d.past.Has(e.op.Index) {
			return i
		}
	}
	return -1
}

// page returns what the two views share.
func (a *activity) page(events []*event, limit int) apps.Object {
	var items, digests []apps.Object
	for _, e := range first(events, limit) {
		items = append(items, a.item(e))
	}
	recent := first(events, a.Limit(truth.HubWindow))
	inPeriod := func(i int) int { return container.CountFunc(recent, func(e *event) bool { return a.period(e) == i }) }
	for i, d := range a.digests {
		n := inPeriod(i)
		digests = append(digests, apps.Object{
			"digest": d.Element, "author": d.op.User, "clock": d.op.Header.Clock, "exact": d.exact, "total": d.total, "events": n,
		})
	}
	one := func(*event) int { return 1 }
	score := a.scorer(recent)
	live := slices.DeleteFunc(slices.Clone(recent), func(e *event) bool { return a.ShownState(e.subject.Element) != "live" })
	type agent struct {
		author decode.Key
		name   string
	}
	agentOf := func(e *event) agent {
		if e.name != "agent_event" {
			return agent{author: e.op.User}
		}
		return agent{e.op.User, e.detail}
	}
	typeOf := func(e *event) string { return e.subject.Name }
	subjectOf := func(e *event) apps.ID { return e.subject.Element }
	return apps.Object{
		"items": items, "more": len(events) > limit, "digests": digests, "pending": inPeriod(-1),
		"by_project": groups(a, recent, "count", one, a.project, func(e apps.ID) apps.Object { return apps.Object{"project": a.Summary(e)} }),
		"by_type":    groups(a, recent, "count", one, typeOf, func(t string) apps.Object { return apps.Object{"app": apps.AppOf(t), "type": t} }),
		"by_agent":   groups(a, recent, "count", one, agentOf, func(x agent) apps.Object { return apps.Object{"author": x.author, "agent": x.name} }),
		"priorities": groups(a, live, "score", score, subjectOf, func(e apps.ID) apps.Object { return apps.Object{"subject": a.Summary(e)} }),
	}
}

// scorer returns the function that gives what one of some recent events adds to the priority of its subject.
func (a *activity) scorer(recent []*event) func(*event) int {
	var ends []int // the digests that end a period
	for i := range a.digests {
		if slices.ContainsFunc(recent, func(e *event) bool { return a.period(e) == i }) {
			ends = append(ends, i)
		}
	}
	return func(e *event) int {
		n := map[string]int{"node_created": 64, "agent_event": 48, "relation_created": 32, "node_updated": 16}[e.name]
		if a.mentionsUser(e) {
			n += n
		}
		for range min(4, slices.Index(ends, a.period(e))+1) {
			n /= 2
		}
		return n
	}
}

// groups makes a row for each key of some events, sums their weights in a field, and expects the heaviest.
func groups[K comparable](
	a *activity, events []*event, field string, weight func(*event) int, keyOf func(*event) K, rowOf func(K) apps.Object,
) apps.Choice {
	var keys []K
	sums := map[K]int{}
	for _, e := range events {
		key := keyOf(e)
		if _, seen := sums[key]; !seen {
			keys = append(keys, key)
		}
		sums[key] += weight(e)
	}
	var rows []apps.Object
	for _, key := range keys {
		row := rowOf(key)
		row[field] = sums[key]
		rows = append(rows, row)
	}
	heavierFirst := func(x, y apps.Object) int { return y[field].(int) - x[field].(int) }
	return apps.Ranked(rows, a.Limit(truth.HubGroups), heavierFirst, func(row apps.Object) apps.Object { return row })
}
