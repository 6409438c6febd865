package kit

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// The types that all applications share. Package common declares their rules and requests.
const (
	Reference = "Reference" // links two elements of any applications
	LinkFrom  = "link_from"
	LinkTo    = "link_to"

	Hint  = "Hint" // an agent's output about an element
	About = "about"
)

// AppOf returns the application that shows a type of vertex, or "".
func AppOf(vertexType string) string {
	switch vertexType {
	case "Channel", "Thread", "Message", "Mention", "Attachment":
		return "chat"
	case "ActivityItem", "Notification", "Feed", "Digest":
		return "hub"
	case "Document", "Section", "Block", "Comment", "Suggestion":
		return "editor"
	case "Room", "CallSession", "MediaStream":
		return "messenger"
	case "Goal", "Milestone", "Task", "Event", "Resource":
		return "goals"
	case "Course", "Module", "Lesson", "Assignment", "ProgressRecord":
		return "learn"
	case "UserIdentity", "Space", "Role", "Policy", "Plan", "Subscription":
		return "subscription"
	}
	return ""
}

// maxTitle is the number of characters of a title that a summary shows.
const maxTitle = 80

// Summary describes an element of any application as {element, state, type, app, title}. The state is live, deleted, or
// missing if this replica does not show its creation. The title is the first of the registers title, name and text that
// has one.
func (s *Space) Summary(e op.Element) Object {
	summary := Object{"element": e, "state": "missing", "type": "", "app": "", "title": ""}
	v, ok := s.find(e)
	switch {
	case !ok || v.Relation:
	case v.Deleted:
		summary["state"] = "deleted"
	default:
		summary["state"], summary["type"], summary["app"] = "live", v.Type, AppOf(v.Type)
		for _, prop := range []string{"title", "name", "text"} {
			if title := []rune(s.Text(e, prop)); len(title) > 0 {
				summary["title"] = string(title[:min(len(title), maxTitle)])
				break
			}
		}
	}
	return summary
}

// Links returns the links from an element and then those to it. Each is the Summary of the other end, with reference,
// direction (out or in) and label. A link stays when its other end is gone, and says so.
func (s *Space) Links(e op.Element) (links []Object) {
	for _, side := range [][3]string{{"out", LinkFrom, LinkTo}, {"in", LinkTo, LinkFrom}} {
		for _, reference := range s.Sources(e, side[1], Reference) {
			link := s.Summary(s.end(reference, side[2]))
			link["reference"], link["direction"], link["label"] = reference, side[0], s.Text(reference, "label")
			links = append(links, link)
		}
	}
	return links
}

// end returns the element at one end of a reference, whether or not it is live. It is zero if there is none.
func (s *Space) end(reference op.Element, relation string) op.Element {
	for _, r := range s.Graph(reference).Outgoing(reference, relation) {
		if v, ok := s.find(r); ok {
			return v.To
		}
	}
	return op.Element{}
}

// Link links two elements.
func (d *Draft) Link(from, to op.Element, label string) {
	reference := d.Create(Reference)
	d.Set(reference, "label", label)
	d.Relate(reference, LinkFrom, from)
	d.Relate(reference, LinkTo, to)
}

// Hints returns the newest hint of each kind about an element, newest first, as {hint, kind, author, value}. From
// PromiseSchema on, a dismissed hint still hides the older ones of its kind.
func (s *Space) Hints(e op.Element) (hints []Object) {
	seen := map[string]bool{}
	for _, hint := range slices.Backward(s.hintsEver(e)) {
		if s.TypeOf(hint) == "" {
			seen[s.InitialText(hint, "kind")] = true
		} else if kind := s.Text(hint, "kind"); !seen[kind] {
			seen[kind] = true
			hints = append(hints, Object{"hint": hint, "kind": kind, "author": s.Creator(hint), "value": s.Register(hint, "value")})
		}
	}
	return hints
}

// hintsEver returns the hints about an element, oldest first, and from PromiseSchema on the dismissed ones among them.
func (s *Space) hintsEver(e op.Element) []op.Element {
	var edges []Edge
	for _, r := range s.Graph(e).Incoming(e, About) {
		v, ok := s.find(r)
		if ok && (s.TypeOf(v.From) == Hint || s.WasA(v.From, Hint) && s.Schema() >= PromiseSchema) {
			edges = append(edges, Edge{r, v.From})
		}
	}
	return vertices(edges)
}
