package hub

import (
	"cmp"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

func viewHub(s *kit.Space, a kit.Args) kit.Object {
	x, limit := indexOf(s), limitOf(a)
	view := activity(s, x, x.newest(selection{topics: []topic{{class: everything}}, kinds: allKinds()}, window), limit)
	var feeds, shown []kit.Object
	for _, f := range listedFeeds(s) {
		feeds = append(feeds, kit.Object{"feed": summary(s, f.id), "scope": f.scope, "creator": f.creator})
	}
	unread := 0
	for _, e := range notifications(s, x, maxItems) {
		if x.read[e.id] == 0 {
			unread++
		}
	}
	for _, e := range notifications(s, x, limit) {
		n := item(s, e)
		n["reason"], n["read"] = x.reason(e), x.read[e.id] > 0
		shown = append(shown, n)
	}
	view["totals"], view["feeds"], view["notifications"], view["unread"] = x.totals, feeds, shown, unread
	return view
}

func viewFeed(s *kit.Space, a kit.Args) kit.Object {
	e := a.Element("feed")
	if s.TypeOf(e) != feedType || !feedOf(s, e).shownTo(s.Me) {
		return kit.Object{"feed": summary(s, e), "visible": false}
	}
	x, f := indexOf(s), feedOf(s, e)
	sel := f.selection()
	if a.Has("before") {
		sel.before = &position{id: a.Element("before")} // nothing comes before an item of an unknown operation
		if at, known := x.log.Get(sel.before.id.Op()); known {
			sel.before.clock = at.Op.Clock
		}
	}
	var kinds []string
	for _, k := range f.kinds {
		kinds = append(kinds, k.String())
	}
	var followed []cbor.RawMessage
	for _, target := range f.follows {
		followed = append(followed, summary(s, target))
	}
	view := activity(s, x, x.newest(sel, window), limitOf(a))
	view["feed"], view["visible"], view["links"], view["hints"] = summary(s, e), true, s.Links(e), s.Hints(e)
	view["scope"], view["creator"], view["members"] = f.scope, f.creator, f.members
	view["events"], view["follows"], view["digest_seconds"] = kinds, followed, f.seconds
	return view
}

func limitOf(a kit.Args) int { return int(cmp.Or(a.Int("limit"), defaultItems)) }

func summary(s *kit.Space, e op.Element) cbor.RawMessage {
	return s.Card("summary", e, func() kit.Object { return s.Summary(e) })
}

func item(s *kit.Space, e *event) kit.Object {
	var target any
	if e.kind == relationCreated {
		target = summary(s, e.target)
	}
	return kit.Object{
		"item": e.id, "event": e.kind.String(), "kind": e.op.Kind, "author": *e.author, "clock": e.clock, "time": e.op.WallMS,
		"detail": e.detail, "count": e.count, "app": kit.AppOf(e.subjectType), "type": e.subjectType,
		"subject": summary(s, e.path[0]), "project": summary(s, e.project), "target": target,
	}
}

// reason says why an event is among the notifications.
func (x *index) reason(e *event) string {
	switch {
	case x.isMention(e):
		return "mention"
	case e.underUsers:
		return "created"
	}
	return "followed"
}

// activity renders the first page of some events, newest first, with their groups, digests and priorities.
func activity(s *kit.Space, x *index, events []*event, limit int) kit.Object {
	type agent struct {
		author op.Key
		name   string
	}
	var (
		items              []kit.Object
		projects, subjects ranking[op.Element]
		types              ranking[string]
		agents             ranking[agent]
	)
	digests, pending, ages := periods(x.recentDigests(s), events)
	for i, e := range events {
		if i < limit {
			items = append(items, item(s, e))
		}
		by := agent{author: *e.author}
		if e.kind == agentEvent {
			by.name = e.detail
		}
		projects.add(e.project, 1)
		types.add(e.subjectType, 1)
		agents.add(by, 1)
		if s.TypeOf(e.path[0]) != "" {
			subjects.add(e.path[0], x.score(e, ages[i]))
		}
	}
	return kit.Object{
		"items": items, "more": len(events) > limit, "digests": digests, "pending": pending,
		"by_project": projects.top(func(e op.Element, n int) kit.Object { return kit.Object{"project": summary(s, e), "count": n} }),
		"by_type":    types.top(func(t string, n int) kit.Object { return kit.Object{"app": kit.AppOf(t), "type": t, "count": n} }),
		"by_agent":   agents.top(func(a agent, n int) kit.Object { return kit.Object{"author": a.author, "agent": a.name, "count": n} }),
		"priorities": subjects.top(func(e op.Element, n int) kit.Object { return kit.Object{"subject": summary(s, e), "score": n} }),
	}
}

// periods assigns each event to the oldest exact digest that follows it. It returns the digests as views show them, the number
// of events that none covers, and for each event the number of periods that have ended since.
func periods(digests []*digest, events []*event) (shown []kit.Object, pending int, ages []int) {
	ages, pending = make([]int, len(events)), len(events)
	for _, d := range digests {
		covers := 0
		for i, e := range events {
			if d.exact && ages[i] == 0 && d.past.has(e.number) {
				ages[i], covers = -1, covers+1
			}
		}
		for i := 0; covers > 0 && i < len(ages); i++ {
			if ages[i] != 0 {
				ages[i] = max(ages[i], 0) + 1
			}
		}
		pending -= covers
		shown = append(shown, kit.Object{"digest": d.id, "author": d.author, "clock": d.clock, "exact": d.exact, "total": d.total, "events": covers})
	}
	slices.Reverse(shown)
	return shown, pending, ages
}

// score returns what an event of some age adds to its subject's priority.
func (x *index) score(e *event, age int) int {
	const maxHalvings = 4
	weight := [eventKinds]int{nodeCreated: 64, agentEvent: 48, relationCreated: 32, nodeUpdated: 16}[e.kind]
	if x.isMention(e) {
		weight *= 2
	}
	return weight >> min(age, maxHalvings)
}

// ranking sums numbers by key.
type ranking[K comparable] struct {
	keys []K // in the order of their first appearance, which breaks ties
	sums map[K]int
}

func (r *ranking[K]) add(key K, n int) {
	if r.sums == nil {
		r.sums = map[K]int{}
	}
	if _, seen := r.sums[key]; !seen {
		r.keys = append(r.keys, key)
	}
	r.sums[key] += n
}

// top renders the keys with the largest sums.
func (r *ranking[K]) top(render func(K, int) kit.Object) (rows []kit.Object) {
	slices.SortStableFunc(r.keys, func(a, b K) int { return cmp.Compare(r.sums[b], r.sums[a]) })
	for _, key := range r.keys[:min(len(r.keys), maxGroups)] {
		rows = append(rows, render(key, r.sums[key]))
	}
	return rows
}
