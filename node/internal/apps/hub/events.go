package hub

import (
	"cmp"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/mention"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

type eventKind uint8

const (
	nodeCreated eventKind = iota
	nodeUpdated
	relationCreated
	agentEvent
	eventKinds // their number
)

func eventNames() []string {
	return []string{"node_created", "node_updated", "relation_created", "agent_event"}
}

func (k eventKind) String() string { return eventNames()[k] }

const (
	maxAncestors = 8
	maxHintKind  = 40 // bytes, as post_hint allows
)

// position orders events and digests alike on all replicas. The id is that of a mutation.
type position struct {
	clock uint64
	id    op.Element
}

func (p position) compare(q position) int {
	if p.clock != q.clock {
		return cmp.Compare(p.clock, q.clock)
	}
	return p.id.Compare(q.id)
}

// brief is the part of an event that goes into groups, digests and priorities.
type brief struct {
	groups       eventGroups
	number       uint32 // of the operation in the log
	kind         eventKind
	mentionsUser bool // its operation mentions the signed-in user
	inSeries     bool
}

// row is an event in a list. A view reads a hundred of them, and need not follow their pointers.
type row struct {
	brief
	clock uint64
	event *event
}

func rowOf(e *event) row { return row{e.brief, e.clock, e} }

func (r *row) after(other *row) bool {
	if r.clock != other.clock {
		return r.clock > other.clock
	}
	return r.event != other.event && r.event.after(other.event)
}

func (r row) at() position { return r.event.position }

// event is an ActivityItem.
type event struct {
	brief
	series            *series // nil if it stands alone
	hasNewer          bool    // in its series
	marked            bool    // as read in the Hub, when index.readChanges was readAt
	mention           bool    // the result of isMention when index.messageChanged was mentionAt - 1
	readAt, mentionAt int
	coveredBy         *chatMarker // the result of coveringMarker at readAt
	position

	op              *op.Operation
	author          *op.Key
	path            []op.Element // the subject, and then what it is filed under
	project, target op.Element
	subjectType     string
	detail          string
	count           int
	private         bool // a private operation made it or its subject
	own             bool // the user is the author
	underUsers      bool // the user created a part of the path
	assignsUser     bool // it gives a task to the user
	accompanies     bool // see accompaniesMessage

	shown, notified kit.Slot[cbor.RawMessage]
	notifiedAs      notice // what notified says
}

func (e *event) after(other *event) bool {
	return e.clock > other.clock || e.clock == other.clock && e.id.Compare(other.id) > 0
}

// release frees an event's memos.
func (e *event) release() {
	e.shown.Release()
	e.notified.Release()
}

// derivation turns one effective operation into events. They depend only on operations, and on which of those take effect,
// never on current values: so they need revising only when such an operation changes its status.
type derivation struct {
	*index
	op     *op.Operation
	number uint32
	events []*event
}

// origin returns the effective operation and the mutation that created an element of the applications, or nil.
func (d *derivation) origin(e op.Element) (*op.Operation, *op.Mutation) {
	if id := e.Op(); id != d.op.ID {
		if at, known := slices.BinarySearch(d.dependents[id], d.number); !known {
			d.dependents[id] = slices.Insert(d.dependents[id], at, d.number)
		}
	}
	v, visible := d.graph.Get(e)
	if !visible || v.Placeholder || !ofApplications(v.Created, v.Type) {
		return nil, nil
	}
	return v.Created, &v.Created.Mutations[e.Index()]
}

// ofApplications reports whether an element of a type is an application's, given the operation that created it.
func ofApplications(o *op.Operation, elementType string) bool {
	schema, _ := op.SchemaOf(o.Kind)
	return schema >= kit.Schema || slices.Contains([]string{"Channel", "Thread", "Message", "in_channel", "in_thread"}, elementType)
}

// isSubject reports whether a mutation, which may be nil, creates a vertex that has events.
func isSubject(m *op.Mutation) bool {
	return m != nil && m.Code == op.CreateNode && m.Type != "Mention" && kit.AppOf(m.Type) != "" && kit.AppOf(m.Type) != "hub"
}

// derive adds the events of the operation's mutations.
func (d *derivation) derive() {
	if d.op.Kind == kit.StayInCall { // it is no activity of a user
		if slices.ContainsFunc(d.op.Mutations, d.changesMessage) { // a Byzantine author chooses the kind freely
			d.doubtMentions()
		}
		return
	}
	for i := range d.op.Mutations {
		switch m := &d.op.Mutations[i]; {
		case m.Code > op.CreateRelation:
			d.update(m)
		case !ofApplications(d.op, m.Type):
		case m.Code == op.CreateNode:
			d.creation(m)
		case m.From.Op() != d.op.ID: // otherwise the relation is a part of its source's creation
			e := d.add(m, relationCreated, m.From, m.Type)
			e.target = m.To
			e.assignsUser = d.assigns(e)
		}
	}
	for _, e := range d.events {
		e.accompanies = d.followsChat() && d.accompaniesMessage(e)
	}
}

// assigns reports whether the event of a new relation gives a task to a resource that stands for the user.
func (d *derivation) assigns(e *event) bool {
	if e.subjectType != "Task" || e.detail != "owned_by" {
		return false
	}
	o, made := d.origin(e.target)
	return made != nil && made.Type == "Resource" && string(initial(o, e.target, "user")) == "\x58\x20"+string(d.user[:])
}

func (d *derivation) creation(m *op.Mutation) {
	switch m.Type {
	case kit.Hint:
		var kind string
		if cbor.Unmarshal(initial(d.op, m.Element, "kind"), &kind) != nil || len(kind) > maxHintKind {
			kind = ""
		}
		d.add(m, agentEvent, related(d.op, m.Element, kit.About), kind)
	case kit.Reference:
		e := d.add(m, relationCreated, related(d.op, m.Element, kit.LinkFrom), "link")
		e.target = related(d.op, m.Element, kit.LinkTo)
		e.mentionsUser = d.linksMention(m.Element, e)
	default:
		if i := slices.IndexFunc(d.events, func(e *event) bool { return e.kind == nodeCreated && e.subjectType == m.Type }); i >= 0 {
			d.events[i].count++
		} else {
			d.add(m, nodeCreated, m.Element, "").mentionsUser = m.Type == "Message" && d.mentionsAtCreation(d.op)
		}
	}
}

func (d *derivation) update(m *op.Mutation) {
	subject, detail := m.Element, m.Prop
	if m.Code == op.Delete {
		detail = "deleted"
	}
	if subject.Op() == d.op.ID {
		return
	}
	switch _, made := d.origin(subject); {
	case made == nil:
	case made.Code == op.CreateRelation:
		subject, detail = made.From, made.Type
	case made.Type == kit.Reference: // its removal ends a mention in a comment
		d.doubtMentions()
	}
	if !slices.ContainsFunc(d.events, func(e *event) bool { return e.kind == nodeUpdated && e.path[0] == subject }) {
		e := d.add(m, nodeUpdated, subject, detail)
		users, _ := mention.Of(d.op)
		e.mentionsUser = e.subjectType == "Message" && slices.Contains(users, d.user) && d.graph.Schema() >= mention.Schema
	}
}

// add returns the event of a mutation, and keeps it if the element is a subject.
func (d *derivation) add(m *op.Mutation, kind eventKind, subject op.Element, detail string) *event {
	e := &event{
		position: position{d.op.Clock, op.ElementOf(d.op.ID, m.Index)}, brief: brief{number: d.number, kind: kind}, detail: detail, count: 1,
		op: d.op, author: d.authorOf(d.op),
	}
	o, made := d.origin(subject)
	if !isSubject(made) {
		return e
	}
	e.private = !d.op.Scope.IsZero() || !o.Scope.IsZero()
	e.subjectType, d.events = made.Type, append(d.events, e)
	for made != nil && made.Code == op.CreateNode && len(e.path) <= maxAncestors {
		e.path, e.underUsers = append(e.path, made.Element), e.underUsers || *d.authorOf(o) == d.user
		if isSubject(made) {
			e.project = made.Element
		}
		parent, filed := filedUnder(o, made.Element)
		if !filed {
			break
		}
		o, made = d.origin(parent)
	}
	return e
}

// filedUnder returns the older element under which an operation files a vertex that it creates. Since operations refer to
// each other by hash, this cannot lead in a cycle.
func filedUnder(o *op.Operation, e op.Element) (parent op.Element, filed bool) {
	best := 0
	for i := range o.Mutations {
		m, rank := &o.Mutations[i], 0
		candidate := m.To
		switch {
		case m.From != e:
		case m.Code == op.TreeMove:
			candidate, rank = m.Element, 1
		case m.Code == op.CreateRelation:
			rank = 3 + slices.Index([]string{"part_of", "in_thread"}, m.Type)
		}
		if rank > best && (candidate.Op() != o.ID || candidate.Index() < e.Index()) {
			parent, best = candidate, rank
		}
	}
	return parent, best > 0
}

// initial returns the first value that an operation writes to a register, or nil.
func initial(o *op.Operation, e op.Element, prop string) cbor.RawMessage {
	for i := range o.Mutations {
		if m := &o.Mutations[i]; m.Code == op.Register && m.Element == e && m.Prop == prop {
			return m.Value
		}
	}
	return nil
}

// related returns the target of the first relation of a type that an operation creates from an element, or the zero id.
func related(o *op.Operation, from op.Element, relation string) op.Element {
	for i := range o.Mutations {
		if m := &o.Mutations[i]; m.Code == op.CreateRelation && m.From == from && m.Type == relation {
			return m.To
		}
	}
	return op.Element{}
}
