package hub

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// event is one item of activity.
type event struct {
	id           apps.ID
	op           *model.Operation
	name, detail string
	count        int
	subject      *element
	target       apps.ID
}

// element is one that an effective operation of the applications created. It may have been deleted since.
type element struct {
	*model.Change
	op *model.Operation

	path []*element // see activity.path; nil until then
}

func (e *element) isSubject() bool {
	return e != nil && e.Code == model.CreateNode && e.Name != "Mention" && !slices.Contains([]string{"", "hub"}, apps.AppOf(e.Name))
}

// digest is a Digest, with what its causal past really holds.
type digest struct {
	*element
	past  container.Bitset
	total int
	exact bool
}

// activity is all that Hub derives from a scene.
type activity struct {
	*apps.Scene
	*spaceActivity
	read        map[apps.ID]bool
	followsChat bool
}

// spaceActivity is the part that is the same for all users.
type spaceActivity struct {
	effective   map[decode.Key]bool
	elements    map[apps.ID]*element
	events      []*event   // newest first
	digests     []*digest  // those that count, newest first
	marks       []*element // the vertices with which users have marked notifications as read
	chatMarkers []*element // those with which they have marked messages
	listed      []*event   // the events, condensed
	totals      map[string]int
}

// activityKey is the key of a user's activity among a graph's cached views, and spaceActivityKey that of the shared part.
type (
	activityKey struct {
		user    decode.Key
		release string
	}
	spaceActivityKey struct{}
)

func activityOf(s *apps.Scene) *activity {
	key := activityKey{s.User, s.Release.Name}
	if a, cached := s.Graph.Rendered[key].(*activity); cached {
		return a
	}
	a := &activity{Scene: s, read: map[apps.ID]bool{}, followsChat: s.HubFollowsChat()}
	a.spaceActivity, _ = s.Graph.Rendered[spaceActivityKey{}].(*spaceActivity)
	if a.spaceActivity == nil {
		a.derive()
	}
	s.Graph.Rendered[key], s.Graph.Rendered[spaceActivityKey{}] = a, a.spaceActivity
	for _, mark := range apps.Where(a.marks, func(e *element) bool { return e.op.User == s.User }) {
		for _, id := range apps.As[[][]byte](mark.initial("items")) {
			if len(id) == len(apps.ID{}) {
				a.read[apps.ID(id)] = true
			}
		}
	}
	if a.followsChat {
		a.readInChat()
	}
	return a
}

// derive computes the part that is the same for all users.
func (a *activity) derive() {
	a.spaceActivity = &spaceActivity{effective: map[decode.Key]bool{}, elements: map[apps.ID]*element{}}
	ops := apps.Effective(a.Graph)
	for _, o := range ops {
		a.effective[o.ID] = true
		for i := range o.Changes() {
			c := &o.Changes()[i]
			ofChat := slices.Contains([]string{"Channel", "Thread", "Message", "in_channel", "in_thread"}, c.Name)
			if c.Code <= model.CreateRelation && (ofChat || o.Header.Schema >= apps.AppSchema) {
				a.elements[c.Element] = &element{Change: c, op: o}
			}
		}
	}
	var digests []*element
	for _, o := range ops {
		a.events = append(a.events, a.eventsOf(o)...)
		for i := range o.Changes() {
			switch e := a.elements[model.ElementOf(o, i)]; {
			case e == nil || e.Code != model.CreateNode:
			case e.Name == "Digest":
				digests = append(digests, e)
			case e.Name == "Notification":
				a.marks = append(a.marks, e)
			case e.Name == "ChatReadMarker":
				a.chatMarkers = append(a.chatMarkers, e)
			}
		}
	}
	slices.Reverse(a.events)
	a.listed, a.totals = a.condensed(a.events), totalsOf(a.events)
	for _, e := range slices.Backward(digests) {
		if len(a.digests) < 24 && container.CountFunc(a.digests, func(d *digest) bool { return d.op.User == e.op.User }) < 8 {
			d := &digest{element: e, past: e.op.Space.PastOf(e.op)}
			covered := a.filter(func(x *event) bool { return x.public() && d.past.Has(x.op.Index) })
			d.total, d.exact = len(covered), bytes.Equal(e.initial("totals"), apps.EncodeView(totalsOf(covered)))
			a.digests = append(a.digests, d)
		}
	}
}

// eventsOf returns the events of an operation, in the order of its mutations.
func (a *activity) eventsOf(o *model.Operation) (events []*event) {
	if o.Kind == apps.StayInCall {
		return nil
	}
	for i, c := range o.Changes() {
		e := a.describe(o, c)
		if !e.subject.isSubject() {
			continue
		}
		e.id, e.op, e.count = model.ElementOf(o, i), o, 1
		same := slices.IndexFunc(events, func(x *event) bool {
			return x.name == e.name && (e.name == "node_created" && x.subject.Name == e.subject.Name || e.name == "node_updated" && x.subject == e.subject)
		})
		if same < 0 {
			events = append(events, &e)
		} else if e.name == "node_created" {
			events[same].count++
		}
	}
	return events
}

// describe returns what a mutation would be as an event. Its subject is nil if it is none.
func (a *activity) describe(o *model.Operation, c model.Change) event {
	switch e := a.elements[c.Element]; {
	case e == nil, c.Code > model.CreateRelation && e.op == o, c.Code == model.CreateRelation && apps.CreatorOf(c.From[:]) == o.ID:
		return event{}
	case c.Code == model.CreateRelation:
		return event{name: "relation_created", subject: a.elements[c.From], target: c.To, detail: c.Name}
	case c.Code == model.CreateNode && c.Name == "Reference":
		return event{name: "relation_created", subject: a.elements[e.end("link_from")], target: e.end("link_to"), detail: "link"}
	case c.Code == model.CreateNode && c.Name == "Hint":
		kind := apps.As[string](e.initial("kind"))
		if len(kind) > 40 {
			kind = ""
		}
		return event{name: "agent_event", subject: a.elements[e.end("about")], detail: kind}
	case c.Code == model.CreateNode:
		return event{name: "node_created", subject: e}
	case e.Code == model.CreateRelation:
		return event{name: "node_updated", subject: a.elements[e.From], detail: e.Name}
	case c.Code == model.DeleteElement:
		return event{name: "node_updated", subject: e, detail: "deleted"}
	default:
		return event{name: "node_updated", subject: e, detail: c.Name}
	}
}

// initial returns the first value that an element's creating operation gives to a register, or nil.
func (e *element) initial(prop string) cbor.RawMessage {
	for _, c := range e.op.Changes() {
		if c.Code == model.SetRegister && c.Element == e.Element && c.Name == prop {
			return c.Value
		}
	}
	return nil
}

// ends returns where the relations of a type lead that an element was created with. "" stands for any type.
func (e *element) ends(relation string) (all []apps.ID) {
	for _, c := range e.op.Changes() {
		if c.Code == model.CreateRelation && c.From == e.Element && (relation == "" || c.Name == relation) {
			all = append(all, c.To)
		}
	}
	return all
}

// end returns the first of ends, or the zero id.
func (e *element) end(relation string) apps.ID { return cmp.Or(e.ends(relation)...) }

// parent returns the vertex under which an element is filed, or nil.
func (a *activity) parent(e *element) *element {
	candidates := slices.Concat(e.ends("in_thread"), e.ends("part_of"), e.ends(""))
	var changes []model.PropertyChange
	if slices.ContainsFunc(e.op.Changes(), func(c model.Change) bool { return c.Code == model.MoveBranch }) {
		changes = a.History.PropertyChanges(e.op)
	}
	for _, c := range changes {
		if c.Code == model.MoveBranch && bytes.Equal(c.Rest[0], decode.Encode(e.Element[32])) { // an own element is given by its index
			candidates = append(candidates, c.Element)
		}
	}
	for _, id := range candidates {
		if apps.CreatorOf(id[:]) != e.op.ID || id[32] < e.Element[32] {
			if p := a.elements[id]; p != nil && p.Code == model.CreateNode {
				return p
			}
			break
		}
	}
	return nil
}

// path returns an event's subject, and up to 8 vertices above it.
func (a *activity) path(e *event) []*element {
	if s := e.subject; s.path == nil {
		for x := s; x != nil && len(s.path) < 9; x = a.parent(x) {
			s.path = append(s.path, x)
		}
	}
	return e.subject.path
}

func (a *activity) project(e *event) (top apps.ID) {
	for _, x := range a.path(e) {
		if x.isSubject() {
			top = x.Element
		}
	}
	return top
}

// mentionsUser reports whether an event tells the user of a mention, in the scene's schema.
func (a *activity) mentionsUser(e *event) bool {
	if a.Schema() < apps.PromiseSchema {
		return e.name == "node_created" && a.sentWithMention(e.subject)
	}
	return a.beginsMention(e)
}

func (a *activity) sentWithMention(message *element) bool {
	return message.Name == "Message" && slices.ContainsFunc(message.op.Changes(), func(c model.Change) bool {
		mention := element{Change: &c, op: message.op}
		return c.Code == model.CreateNode && c.Name == "Mention" && bytes.Equal(mention.initial("who"), decode.Encode(a.User[:]))
	})
}

// beginsMention reports whether an event is the one since which a live message or comment has mentioned the user.
func (a *activity) beginsMention(e *event) bool {
	if e.name == "relation_created" {
		return a.mentionsInComment(e)
	}
	if !a.Is(e.subject.Element, "Message") || e.name != "node_created" && e.name != "node_updated" {
		return false
	}
	var since *model.Operation
	if a.sentWithMention(e.subject) {
		since = e.subject.op
	}
	for _, edit := range apps.MentionEdits(a.Graph, e.subject.Element) {
		if !slices.Contains(edit.Users, a.User) {
			since = nil
		} else if since == nil {
			since = edit.Op
		}
	}
	return since == e.op
}

// series identifies the edits that one user made to one thing.
type series struct {
	author       decode.Key
	name, detail string
	about        apps.ID
}

// seriesOf returns the series of an item, as views show it. ok is false for an item that stands alone.
func seriesOf(author decode.Key, name, subjectType, detail string, subject, project apps.ID) (_ series, ok bool) {
	if subjectType == "Block" || subjectType == "Section" {
		return series{author: author, name: name, about: project}, name == "node_created" || name == "node_updated"
	}
	return series{author, name, detail, subject}, name == "node_updated" && subjectType != "Message"
}

// condensed returns some events, newest first, with only the first of each series from schema 5 on.
func (a *activity) condensed(events []*event) []*event {
	seen := map[series]bool{}
	return apps.Where(events, func(e *event) bool {
		key, ok := seriesOf(e.op.User, e.name, e.subject.Name, e.detail, e.subject.Element, a.project(e))
		repeats := ok && seen[key] && a.Schema() >= apps.PromiseSchema
		if ok {
			seen[key] = true
		}
		return !repeats
	})
}

// reason says how an event concerns the user who follows some elements, or returns "".
func (a *activity) reason(e *event, followed []apps.ID) string {
	switch {
	case a.mentionsUser(e):
		return "mention"
	case a.assignsUser(e):
		return "assigned"
	case slices.ContainsFunc(a.path(e), func(x *element) bool { return x.op.User == a.User }):
		return "created"
	case a.isUnder(e, followed):
		return "followed"
	}
	return ""
}

// assignsUser reports whether an event gives a task to a resource that was created for the user.
func (a *activity) assignsUser(e *event) bool {
	resource := a.elements[e.target]
	isAssignment := e.name == "relation_created" && e.detail == "owned_by" && e.subject.Name == "Task" && resource != nil
	return isAssignment && resource.Name == "Resource" && bytes.Equal(resource.initial("user"), decode.Encode(a.User[:]))
}

func (a *activity) isUnder(e *event, elements []apps.ID) bool {
	return slices.ContainsFunc(a.path(e), func(x *element) bool { return slices.Contains(elements, x.Element) })
}

func (a *activity) filter(keep func(*event) bool) []*event {
	return slices.DeleteFunc(slices.Clone(a.events), func(e *event) bool { return !keep(e) })
}

// public reports whether all members of the space can see an event. Totals and digests count only those.
func (e *event) public() bool { return !e.op.Private() && !e.subject.op.Private() }

func totalsOf(events []*event) map[string]int {
	type class struct{ vertexType, name string }
	var classes []class
	counts, totals := map[class]int{}, map[string]int{}
	for _, e := range events {
		if e.public() {
			c := class{e.subject.Name, e.name}
			if counts[c] == 0 {
				classes = append(classes, c)
			}
			counts[c]++
		}
	}
	for _, c := range classes {
		totals[apps.AppOf(c.vertexType)+"/"+c.name] += counts[c]
	}
	return totals
}

// needsNoDigest says why a further digest would be of no use, or returns "".
func (a *activity) needsNoDigest() string {
	public := len(a.filter((*event).public))
	if public == 0 {
		return "there is no activity"
	}
	if slices.ContainsFunc(a.digests, func(d *digest) bool { return d.exact && d.total == public }) {
		return "another digest covers all activity"
	}
	return ""
}
