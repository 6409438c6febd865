package hub

import (
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// index is the activity of one space for one user. It reads each operation once, and again only if that operation, or one
// that it refers to, arrives, loses its effect or regains it.
type index struct {
	log       *journal.Log
	graph     *graph.Graph
	user      op.Key
	revisions graph.Revisions

	entries        []*entry           // by the operations' numbers; nil for one that contributes nothing
	dependents     map[op.ID][]uint32 // the operations whose events were derived with regard to this one, ascending
	postings       map[topic]*postings
	series         map[seriesKey]*series
	groups         groups
	selections     int // so far; see postings.selectedIn
	totals         totals
	read           map[op.Element]int           // how many of the user's marks name an event
	chatMarkers    map[op.Element][]*chatMarker // the user's, by channel, in the order of the log
	checkpoint     *finality.Point              // the latest when readChanges was last counted
	readChanges    int                          // how often one of those three has changed
	changes        int                          // how often an event was added or removed
	messageChanged int                          // the last of those changes that may have begun or ended a mention
	notified       notifications                // the last result of notificationsOf
	window         []row                        // the last result of newestOfAll or newestRows
	merge          merge                        // the last result of mergeOf
	listings       []*listing
	rendered       []*event // in the order in which their memos were computed
	digestIndex
}

// entry is what one operation contributes.
type entry struct {
	events      []*event
	read        []op.Element
	chatMarkers []*chatMarker
	digests     []*digest
}

// topic is something that a feed can subscribe to.
type topic struct {
	class   topicClass
	element op.Element
	author  op.Key
}

type topicClass uint8

const (
	everything     topicClass = iota
	underUser                 // under an element that the user created
	mentioningUser            // by their operations, although some of these mentions may no longer hold
	byAuthor
	underElement
)

// postings lists the events of a topic, oldest first. The lists are split by all that a selection can filter, so that it
// seldom has to pass over an event.
type postings struct {
	others, own [eventKinds][]row // by whether the user is the author
	timeline    []row             // all of those lists in one, if hasTimeline
	hasTimeline bool
	changed     int // the last of index.changes that was posted here
	selectedIn  int // the number of the last selection that had the topic
}

// list adds an event to the lists if sign is +1, and removes it if sign is -1.
func (p *postings) list(e *event, sign int) {
	lists := &p.others
	if e.own {
		lists = &p.own
	}
	lists[e.kind] = edit(lists[e.kind], rowOf(e), sign)
	if p.hasTimeline {
		p.timeline = edit(p.timeline, rowOf(e), sign)
	}
}

// indexOf returns the index of a space, up to date.
func indexOf(s *kit.Space) *index {
	x := kit.State[index](s, "activity")
	host, log := s.Log()
	x.update(log, host.Graph(log), s.Me)
	if len(x.chatMarkers) == 0 {
		return x
	}
	if latest := s.LatestCheckpoint(op.ID{}); latest != x.checkpoint { // it may have moved a message before a marker
		x.checkpoint = latest
		x.readChanges++
	}
	return x
}

func (x *index) update(log *journal.Log, g *graph.Graph, user op.Key) {
	revised, reset := x.revisions.Take(g)
	if reset || x.user != user {
		revised = nil
		x.trimRendered(0)
		x.dropListings()
		*x = index{
			log: log, graph: g, user: user, revisions: x.revisions,
			dependents: map[op.ID][]uint32{}, postings: map[topic]*postings{}, series: map[seriesKey]*series{},
			totals: totals{}, read: map[op.Element]int{}, chatMarkers: map[op.Element][]*chatMarker{},
		}
	}
	if len(revised) > 0 {
		x.doubtMentions()
	}
	known := uint32(len(x.entries))
	var due []uint32
	for _, n := range revised {
		if n < known {
			due = append(append(due, n), x.dependents[log.Op(n).ID]...)
		}
	}
	for n := known; int(n) < log.Count(); n++ {
		due = append(append(due, n), x.dependents[log.Op(n).ID]...) // a Byzantine author may refer to what arrives later
		x.entries = append(x.entries, nil)
	}
	if len(due) > 0 {
		x.trimRendered(maxRendered)
	}
	slices.Sort(due)
	for _, n := range slices.Compact(due) {
		x.account(x.entries[n], -1)
		x.entries[n] = x.entryOf(n)
		x.account(x.entries[n], +1)
	}
}

// maxRendered is how many events keep their encodings.
const maxRendered = 256

// trimRendered frees the memos of all but the n events that were rendered last.
func (x *index) trimRendered(n int) {
	for len(x.rendered) > n {
		x.rendered[0].release()
		x.rendered = x.rendered[1:]
	}
}

func (x *index) authorOf(o *op.Operation) *op.Key {
	e, _ := x.log.Get(o.ID)
	return x.log.User(e)
}

// entryOf returns what an operation contributes now, or nil.
func (x *index) entryOf(number uint32) *entry {
	o := x.graph.Effective(number)
	if o == nil {
		return nil
	}
	d := derivation{index: x, op: o, number: number}
	d.derive()
	e := entry{events: d.events}
	for i := range o.Mutations {
		switch m := &o.Mutations[i]; {
		case m.Code != op.CreateNode || !ofApplications(o, m.Type):
		case m.Type == digestType:
			e.digests = append(e.digests, &digest{
				position: position{o.Clock, m.Element}, number: number, author: *x.authorOf(o), claim: initial(o, m.Element, "totals"),
			})
		case m.Type == notificationType && *x.authorOf(o) == x.user:
			e.read = append(e.read, itemIDs(initial(o, m.Element, "items"))...)
		case m.Type == chatMarkerType && *x.authorOf(o) == x.user && x.followsChat():
			e.chatMarkers = append(e.chatMarkers, x.chatMarkerOf(o, number, m.Element))
		}
	}
	if e.events == nil && e.read == nil && e.chatMarkers == nil && e.digests == nil {
		return nil
	}
	return &e
}

func itemIDs(list cbor.RawMessage) (ids []op.Element) {
	var all [][]byte
	if cbor.Unmarshal(list, &all) != nil {
		return nil
	}
	for _, id := range all {
		if len(id) == len(op.Element{}) {
			ids = append(ids, op.Element(id))
		}
	}
	return ids
}

// account adds an entry to the index if sign is +1, and removes it if sign is -1.
func (x *index) account(e *entry, sign int) {
	if e == nil {
		return
	}
	for _, ev := range e.events {
		x.changes++
		if ev.kind == nodeUpdated && mayMention(ev.subjectType) {
			x.messageChanged = x.changes
		}
		if sign > 0 {
			ev.own, ev.series, ev.groups = *ev.author == x.user, x.seriesOf(ev), x.groups.of(ev)
			ev.inSeries = ev.series != nil
		} else {
			ev.release()
		}
		for _, t := range ev.topics() {
			p := x.postings[t]
			if p == nil && t.class == underElement {
				continue // see postingsOf
			}
			if p == nil {
				p = &postings{hasTimeline: t.class == everything}
				x.postings[t] = p
			}
			p.post(ev, sign)
			p.changed = x.changes
		}
		x.totals.add(ev, sign)
		x.recount(ev, sign)
	}
	for _, id := range e.read {
		x.read[id] += sign
		x.readChanges++
	}
	for _, k := range e.chatMarkers {
		x.accountChatMarker(k, sign)
	}
	for _, d := range e.digests {
		x.digests, x.stale = edit(x.digests, d, sign), true
		x.digestChanges++
	}
}

// postingsOf returns the postings of a topic, or nil if it has had no event. Few elements are followed, so those of an element
// begin with the first call, from the operations that have referred to it.
func (x *index) postingsOf(t topic) *postings {
	if x.postings[t] != nil || t.class != underElement {
		return x.postings[t]
	}
	p := &postings{}
	x.postings[t] = p
	numbers := x.dependents[t.element.Op()]
	creation, known := x.log.Number(t.element.Op())
	if known {
		numbers = append([]uint32{creation}, numbers...)
	}
	for _, n := range numbers {
		if x.entries[n] == nil {
			continue
		}
		for _, e := range x.entries[n].events {
			if slices.Contains(e.path, t.element) {
				p.post(e, +1)
			}
		}
	}
	return p
}

// isRead reports whether the user has marked an event as read, in the Hub or in Chat. Chat's markers leave out an edit that
// begins a mention, since the user may not have looked at that message again.
func (x *index) isRead(e *event) bool {
	if e.readAt != x.readChanges {
		e.marked, e.coveredBy, e.readAt = x.read[e.id] > 0, x.coveringMarker(e), x.readChanges
	}
	isNewMention := e.kind == nodeUpdated && x.isMention(e)
	return e.marked || e.coveredBy != nil && !isNewMention
}

func (e *event) topics() []topic {
	all := append(make([]topic, 0, 4+maxAncestors+1), topic{class: everything}, topic{class: byAuthor, author: *e.author})
	if e.mentionsUser {
		all = append(all, topic{class: mentioningUser})
	}
	if e.underUsers || e.assignsUser {
		all = append(all, topic{class: underUser})
	}
	for _, element := range e.path {
		all = append(all, topic{class: underElement, element: element})
	}
	return all
}

type positioned interface{ at() position }

func (p position) at() position { return p }

// search returns the number of items of a sorted list that come before a position.
func search[T positioned](list []T, p position) int {
	from := len(list) // most positions are near the end
	for step := 1; from > 0 && list[from-1].at().compare(p) >= 0; step *= 4 {
		from = max(0, from-step)
	}
	i, _ := slices.BinarySearchFunc(list[from:], p, func(item T, p position) int { return item.at().compare(p) })
	return from + i
}

// edit inserts an item in a sorted list, or removes it if sign is negative.
func edit[T positioned](list []T, item T, sign int) []T {
	i := search(list, item.at())
	if sign < 0 {
		return slices.Delete(list, i, i+1)
	}
	return slices.Insert(list, i, item)
}
