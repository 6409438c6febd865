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
	view := x.firstPage(s, listingKey{limit: limit}, selection{topics: []topic{{class: everything}}}, x.newestOfAll)
	all := notificationsOf(s, x)
	view["notifications"] = kit.Each(all.first(limit), func(e *event) cbor.RawMessage { return x.notification(s, e) })
	view["totals"], view["feeds"], view["unread"] = map[string]int(x.totals), feedList(s), all.unread
	return view
}

func feedList(s *kit.Space) cbor.RawMessage {
	type feedRow struct {
		Feed    cbor.RawMessage `cbor:"feed"`
		Scope   string          `cbor:"scope"`
		Creator op.Key          `cbor:"creator"`
	}
	return kit.Memo(s, "feed list", op.Element{}, func() cbor.RawMessage {
		return s.Encode(kit.Each(listedFeeds(s), func(f *feed) feedRow { return feedRow{s.Summary(f.id), f.scope, f.creator} }))
	})
}

func viewFeed(s *kit.Space, a kit.Args) kit.Object {
	e := a.Element("feed")
	if s.TypeOf(e) != feedType || !feedOf(s, e).shownTo(s.Me) {
		return kit.Object{"feed": s.Summary(e), "visible": false}
	}
	x, f := indexOf(s), feedOf(s, e)
	sel := f.selection
	events := func() []row { return x.newestRows(sel) }
	var view kit.Object
	if a.Has("before") {
		sel.before = &position{id: a.Element("before")} // nothing comes before an item of an unknown operation
		if at, known := x.log.Get(sel.before.id.Op()); known {
			sel.before.clock = at.Op.Clock
		}
		var later page
		later.render(s, x, events(), limitOf(a))
		view = later.fields
	} else {
		view = x.firstPage(s, listingKey{e, limitOf(a)}, sel, events)
	}
	var kinds []string
	for _, k := range f.kinds {
		kinds = append(kinds, k.String())
	}
	var followed []cbor.RawMessage
	for _, target := range f.follows {
		followed = append(followed, s.Summary(target))
	}
	view["feed"], view["visible"], view["links"], view["hints"] = s.Summary(e), true, s.Links(e), s.Hints(e)
	view["scope"], view["creator"], view["members"] = f.scope, f.creator, f.members
	view["events"], view["follows"], view["digest_seconds"] = kinds, followed, f.seconds
	return view
}

func limitOf(a kit.Args) int { return int(cmp.Or(a.Int("limit"), defaultItems)) }

// item is an event as views show it.
type item struct {
	Item    op.Element      `cbor:"item"`
	Event   string          `cbor:"event"`
	Kind    string          `cbor:"kind"`
	Author  op.Key          `cbor:"author"`
	Clock   uint64          `cbor:"clock"`
	Time    int64           `cbor:"time"`
	Detail  string          `cbor:"detail"`
	Count   int             `cbor:"count"`
	App     string          `cbor:"app"`
	Type    string          `cbor:"type"`
	Subject cbor.RawMessage `cbor:"subject"`
	Project cbor.RawMessage `cbor:"project"`
	Target  cbor.RawMessage `cbor:"target"` // null unless a relation was created
}

func (x *index) itemOf(s *kit.Space, e *event) *item {
	x.rendered = append(x.rendered, e)
	shown := &item{
		Item: e.id, Event: e.kind.String(), Kind: e.op.Kind, Author: *e.author, Clock: e.clock, Time: e.op.WallMS,
		Detail: e.detail, Count: e.count, App: kit.AppOf(e.subjectType), Type: e.subjectType,
		Subject: s.Summary(e.path[0]), Project: s.Summary(e.project),
	}
	if e.kind == relationCreated {
		shown.Target = s.Summary(e.target)
	}
	return shown
}

// notice is what a notification adds to an item.
type notice struct {
	Reason string `cbor:"reason"`
	Read   bool   `cbor:"read"`
}

func (x *index) notification(s *kit.Space, e *event) cbor.RawMessage {
	type notification struct {
		item
		notice
	}
	now := notice{x.reason(e), x.isRead(e)}
	if e.notifiedAs != now {
		e.notifiedAs = now
		e.notified.Release()
	}
	return e.notified.Get(s, func() cbor.RawMessage { return s.Encode(&notification{*x.itemOf(s, e), now}) })
}

// reason says why an event is among the notifications.
func (x *index) reason(e *event) string {
	switch {
	case x.isMention(e):
		return "mention"
	case e.assignsUser:
		return "assigned"
	case e.underUsers:
		return "created"
	}
	return "followed"
}

// The rows of the groups and priorities.
type (
	projectRow struct {
		Project cbor.RawMessage `cbor:"project"`
		Count   int             `cbor:"count"`
	}
	typeRow struct {
		App   string `cbor:"app"`
		Type  string `cbor:"type"`
		Count int    `cbor:"count"`
	}
	agentRow struct {
		Author op.Key `cbor:"author"`
		Agent  string `cbor:"agent"`
		Count  int    `cbor:"count"`
	}
	priorityRow struct {
		Subject cbor.RawMessage `cbor:"subject"`
		Score   int             `cbor:"score"`
	}
)

// page is the fields of a view that show events. Rendering it again reuses its memory.
type page struct {
	fields  kit.Object
	encoded []byte // the groups and priorities
}

// render shows the first of some events, newest first, with their groups, digests and priorities.
func (p *page) render(s *kit.Space, x *index, events []row, limit int) {
	items := kit.Each(events[:min(len(events), limit)], func(r row) cbor.RawMessage {
		return r.event.shown.Get(s, func() cbor.RawMessage { return s.Encode(x.itemOf(s, r.event)) })
	})
	var projects, subjects, types, agents ranking
	digests, pending, ages := periods(s, x.recentDigests(s), windowOf(events))
	for i, e := range windowOf(events) {
		projects.add(e.groups.project, 1)
		types.add(e.groups.kind, 1)
		agents.add(e.groups.agent, 1)
		subjects.add(e.groups.subject, x.score(e, int(ages[i])))
	}
	live := func(e op.Element) bool {
		return kit.Memo(s, "is shown", e, func() bool { return s.Describe(e).State == "live" })
	}
	if p.fields == nil {
		p.fields = kit.Object{}
	}
	p.encoded = p.encoded[:0]
	p.fields["items"], p.fields["more"] = items, len(events) > limit
	p.fields["digests"], p.fields["pending"] = digests, pending
	p.encode(s, "by_project", top(&projects, &x.groups.elements, nil, func(e op.Element, n int) projectRow { return projectRow{s.Summary(e), n} }))
	p.encode(s, "by_type", top(&types, &x.groups.types, nil, func(t string, n int) typeRow { return typeRow{kit.AppOf(t), t, n} }))
	p.encode(s, "by_agent", top(&agents, &x.groups.agents, nil, func(a agent, n int) agentRow { return agentRow{a.author, a.name, n} }))
	p.encode(s, "priorities", top(&subjects, &x.groups.elements, live, func(e op.Element, n int) priorityRow { return priorityRow{s.Summary(e), n} }))
}

func (p *page) encode(s *kit.Space, field string, value any) {
	start := len(p.encoded)
	p.encoded = s.AppendEncoded(p.encoded, value)
	p.fields[field] = cbor.RawMessage(p.encoded[start:])
}

type digestRow struct {
	Digest op.Element `cbor:"digest"`
	Author op.Key     `cbor:"author"`
	Clock  uint64     `cbor:"clock"`
	Exact  bool       `cbor:"exact"`
	Total  int        `cbor:"total"`
	Events int        `cbor:"events"`
}

// periods assigns each event to the oldest exact digest that follows it. It returns the digests as views show them, the number
// of events that none covers, and for each event the number of periods that have ended since.
func periods(s *kit.Space, digests []*digest, events []row) (shown []cbor.RawMessage, pending int, ages [window]int8) {
	shown, pending = make([]cbor.RawMessage, 0, len(digests)), len(events)
	earliest := ^uint32(0)
	for _, e := range events {
		earliest = min(earliest, e.number)
	}
	for _, d := range digests {
		covers := 0
		mayCover := d.exact && d.number > earliest // the log has an operation's past before it
		for i := 0; mayCover && i < len(events); i++ {
			if ages[i] == 0 && d.past.has(events[i].number) {
				ages[i], covers = -1, covers+1
			}
		}
		for i := 0; covers > 0 && i < len(events); i++ {
			if ages[i] != 0 {
				ages[i] = max(ages[i], 0) + 1
			}
		}
		pending -= covers
		shown = append(shown, d.row(s, covers))
	}
	slices.Reverse(shown)
	return shown, pending, ages
}

// row returns the encoded digestRow of a digest that covers some of the listed events.
func (d *digest) row(s *kit.Space, covers int) cbor.RawMessage {
	encode := func() cbor.RawMessage { return s.Encode(&digestRow{d.id, d.author, d.clock, d.exact, d.total, covers}) }
	if covers > 0 {
		return encode()
	}
	if d.emptyRow == nil {
		d.emptyRow = encode()
	}
	return d.emptyRow
}

// score returns what an event of some age adds to its subject's priority.
func (x *index) score(e row, age int) int {
	const maxHalvings = 4
	weight := [eventKinds]int{nodeCreated: 64, agentEvent: 48, relationCreated: 32, nodeUpdated: 16}[e.kind]
	if e.mentionsUser && x.isMention(e.event) {
		weight *= 2
	}
	return weight >> min(age, maxHalvings)
}
