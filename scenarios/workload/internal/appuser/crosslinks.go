package appuser

import (
	"slices"
	"strings"
)

// The counts of a Crosslinker.
const (
	FarTitlesSeen    = "links seen with the title of an element of another space"
	FarDeletionsSeen = "links seen whose target in another space was deleted"
	ElsewhereSeen    = "links seen whose target lay elsewhere"
)

// linkable is a type of element that a Crosslinker works with.
type linkable struct {
	vertexType, field    string // field names it in requests
	title                string // the field of its title
	create               string
	rename, delete       string // "" if there is no such request
	view                 string // of its application, which shows its links
	viewNames, inChannel bool   // the view takes the element; the element is created in a channel
}

func linkables() []linkable {
	return []linkable{
		{"Channel", "channel", "name", "create_channel", "", "", "view_channel", true, false},
		{"Message", "message", "text", "send_message", "edit_message", "delete_message", "view_message", true, true},
		{"Document", "document", "title", "create_document", "rename_document", "delete_document", "view_document", true, false},
		{"Goal", "goal", "title", "create_goal", "update_goal", "delete_goal", "view_goals", false, false},
		{"Task", "task", "title", "create_task", "update_task", "delete_task", "view_kanban", false, false},
	}
}

// address names an element in any space.
type address struct{ space, element []byte }

// Crosslinker is a user who links the elements of Chat, Editor and Goals across its spaces, and changes the targets.
type Crosslinker struct {
	Sessions []*Session // one for each space; a move may use all of them

	own  []ownElement // the targets that it has created
	seen []address    // the targets of the last links that it was shown
}

type ownElement struct {
	linkable
	session *Session
	id      []byte
}

// maxSeen is how many addresses a Crosslinker remembers.
const maxSeen = 16

// Move makes a move in one of the sessions.
func (c *Crosslinker) Move(s *Session) {
	switch choice := s.Rand().IntN(10); {
	case choice < 4:
		c.link(s)
	case choice < 6 && len(c.own) > 0:
		c.changeTarget(s)
	default:
		c.browse(s)
	}
}

// link links an element to a new one of another space. A user without another space passes on an address that it has seen,
// or one in a space that no host has.
func (c *Crosslinker) link(s *Session) {
	linkTo := func(to address) {
		c.create(s, func(from ownElement) {
			fields := Fields{"from": from.id, "to": to.element, "to_space": to.space}
			if s.Rand().IntN(2) == 0 {
				fields["label"] = "see also"
			}
			s.Write("add_link", fields, func([]byte) { c.look(s, from.linkable, from.id) })
		})
	}
	far, hasOther := Pick(s, slices.DeleteFunc(slices.Clone(c.Sessions), func(other *Session) bool { return other == s }))
	seen, hasSeen := Pick(s, c.seen)
	switch {
	case hasSeen && (!hasOther || s.Rand().IntN(4) == 0): // it may lie in this very space
		linkTo(seen)
	case hasOther:
		c.create(far, func(to ownElement) {
			c.own = append(c.own, to)
			linkTo(address{far.Space, to.id})
		})
	default:
		linkTo(address{randomID(s, spaceIDBytes), randomID(s, elementIDBytes)})
	}
}

const spaceIDBytes, elementIDBytes = 32, 33

func randomID(s *Session, size int) []byte {
	id := make([]byte, size)
	for i := range id {
		id[i] = byte(s.Rand().Uint32())
	}
	return id
}

// create creates an element of a random type.
func (c *Crosslinker) create(s *Session, then func(ownElement)) {
	kind, _ := Pick(s, linkables())
	fields := Fields{kind.title: newTitle(s, kind)}
	write := func() { s.Write(kind.create, fields, func(id []byte) { then(ownElement{kind, s, id}) }) }
	if !kind.inChannel {
		write()
		return
	}
	s.Write("create_channel", Fields{"name": "notes"}, func(channel []byte) {
		fields["channel"] = channel
		write()
	})
}

// newTitle returns a title or a text. Half of the messages are longer than a link shows.
func newTitle(s *Session, kind linkable) string {
	title := "plan" + newToken(s.Rand())
	if kind.inChannel && s.Rand().IntN(2) == 0 {
		return strings.Repeat("as we have agreed, ", 4) + title
	}
	return title
}

func (c *Crosslinker) changeTarget(s *Session) {
	e, _ := Pick(s, c.own)
	switch {
	case e.rename == "":
	case s.Rand().IntN(3) == 0:
		e.session.Write(e.delete, Fields{e.field: e.id}, nil)
	default:
		e.session.Write(e.rename, Fields{e.field: e.id, e.title: newTitle(s, e.linkable)}, nil)
	}
}

// browse looks at an element that has a link, and sometimes has an agent read the space's links.
func (c *Crosslinker) browse(s *Session) {
	s.Read("query", Fields{"query": "Reference ->link_from * | first 50"}, func(v View) {
		item, found := Pick(s, get[[]any](v, "elements"))
		e, _ := item.([]byte)
		if !found {
			return
		}
		s.Read("view_links", Fields{"element": e}, func(v View) {
			i := slices.IndexFunc(linkables(), func(kind linkable) bool { return kind.vertexType == v.Text("type") })
			if i >= 0 {
				c.look(s, linkables()[i], e)
			}
			if v.Text("type") == "Task" {
				s.RunAgent("linker", Fields{"element": e}, nil)
			}
		})
	})
}

// look keeps an element open in its application, and now and then removes one of its links.
func (c *Crosslinker) look(s *Session, kind linkable, e []byte) {
	fields := Fields{}
	if kind.viewNames {
		fields[kind.field] = e
	}
	s.Watch(kind.view, fields, func(View) {})
	s.Watch("view_links", Fields{"element": e}, func(v View) {
		for _, link := range v.Maps("links") {
			if link.Bytes("space") == nil {
				continue
			}
			c.note(s, link)
			if s.Rand().IntN(12) == 0 {
				s.Write("remove_link", Fields{"reference": link.Bytes("reference")}, nil)
			}
		}
	})
}

func (c *Crosslinker) note(s *Session, link View) {
	c.seen = append(c.seen[max(len(c.seen)-maxSeen+1, 0):], address{link.Bytes("space"), link.Bytes("element")})
	switch link.Text("state") {
	case "live":
		s.Count(FarTitlesSeen)
	case "deleted":
		s.Count(FarDeletionsSeen)
	case "elsewhere":
		s.Count(ElsewhereSeen)
	}
}
