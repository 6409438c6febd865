package kit

import (
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/kinds"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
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
	app := kinds.TypeOf(vertexType).App
	if app == kinds.NoApp {
		return ""
	}
	return app
}

// maxTitle is the number of characters of a title that a summary shows.
const maxTitle = limits.TitleLength

// Description describes an element of any application.
type Description struct {
	Element op.Element `cbor:"element"`
	State   string     `cbor:"state"` // live, deleted, missing if this replica does not show its creation, or elsewhere
	Type    string     `cbor:"type"`
	App     string     `cbor:"app"`
	Title   string     `cbor:"title"` // the first of the registers title, name and text that has one
}

// Describe describes an element. A part of a deleted one counts as deleted, and a block is as its document shows it.
func (s *Space) Describe(e op.Element) Description {
	d := Description{Element: e, State: "missing"}
	switch t := s.statusOf(e); {
	case t.created == nil || t.relation:
	case s.describesFromDocument(t):
		return s.describeBlock(e)
	case !s.isShown(e):
		d.State = "deleted"
	default:
		d.State, d.Type, d.App = "live", t.kind, AppOf(t.kind)
		d.Title = TitleOf(func(prop string) string { return s.Text(e, prop) })
	}
	return d
}

// TitleOf returns Description.Title, given a function that reads an element's registers.
func TitleOf(text func(prop string) string) string {
	for _, prop := range []string{"title", "name", "text"} {
		if title := text(prop); title != "" {
			return shortTitle(title)
		}
	}
	return ""
}

func shortTitle(text string) string {
	title := []rune(text)
	return string(title[:min(len(title), maxTitle)])
}

// Summary returns the encoded Description of an element.
func (s *Space) Summary(e op.Element) cbor.RawMessage {
	return sharedCard(s, "summary", e, func() Description { return s.Describe(e) })
}

// Link is a link as one of its ends shows it. It describes the other end.
type Link struct {
	Description
	Reference op.Element `cbor:"reference"`
	Direction string     `cbor:"direction"` // out or in
	Label     string     `cbor:"label"`

	Space *op.SpaceID `cbor:"space,omitempty"` // of the other end, if that is in another space
}

// ListLinks returns the links from an element and then those to it. A link stays when its other end is gone, and says so.
func (s *Space) ListLinks(e op.Element) (links []Link) {
	for _, side := range linkSides() {
		for _, reference := range s.Sources(e, side.near, Reference) {
			links = append(links, s.link(reference, side))
		}
	}
	return links
}

// linkSide is one end of a link: the relations that lead to that end and to the other.
type linkSide struct{ direction, near, far string }

func linkSides() [2]linkSide { return [2]linkSide{{"out", LinkFrom, LinkTo}, {"in", LinkTo, LinkFrom}} }

func (s *Space) link(reference op.Element, side linkSide) Link {
	other := s.end(reference, side.far)
	if other == (op.Element{}) && side.far == LinkTo {
		if end, found := s.farEndOf(reference); found {
			return Link{s.describeFar(end), reference, side.direction, end.Label, &end.Space}
		}
	}
	return Link{s.Describe(other), reference, side.direction, s.Text(reference, "label"), nil}
}

// Links returns the encoded ListLinks. A change of one link does not encode the others again.
func (s *Space) Links(e op.Element) cbor.RawMessage {
	return annotations(s, "links", e, func() (links []cbor.RawMessage) {
		for _, side := range linkSides() {
			for _, reference := range s.Sources(e, side.near, Reference) {
				links = append(links, sharedCard(s, side.near, reference, func() Link { return s.link(reference, side) }))
			}
		}
		return links
	})
}

// annotations is sharedCard for a list that is empty unless a relation leads to the element.
func annotations[T any](s *Space, name string, e op.Element, render func() []T) cbor.RawMessage {
	if s.cache != nil && s.cache.element(&e).isUntargeted(s.cache) {
		return s.cache.emptyList
	}
	return sharedCard(s, name, e, render)
}

// end returns the element at one end of a reference, whether or not it is live. It is zero if there is none.
func (s *Space) end(reference op.Element, relation string) op.Element {
	edges := s.AllOut(reference, relation)
	if len(edges) == 0 {
		return op.Element{}
	}
	return edges[0].Vertex
}

// Link links two elements.
func (d *Draft) Link(from, to op.Element, label string) {
	reference := d.Create(Reference)
	d.Set(reference, "label", label)
	d.Relate(reference, LinkFrom, from)
	d.Relate(reference, LinkTo, to)
}

// shownHint is a hint as views show it.
type shownHint struct {
	Hint   op.Element      `cbor:"hint"`
	Kind   string          `cbor:"kind"`
	Author op.Key          `cbor:"author"`
	Value  cbor.RawMessage `cbor:"value"`
}

// Hints returns the encoded list of the newest hint of each kind about an element, newest first. From PromiseSchema on, a
// dismissed hint still hides the older ones of its kind.
func (s *Space) Hints(e op.Element) cbor.RawMessage {
	return annotations(s, "hints", e, func() (hints []shownHint) {
		seen := map[string]bool{}
		for _, hint := range slices.Backward(s.hintsEver(e)) {
			if s.TypeOf(hint) == "" {
				seen[s.InitialText(hint, "kind")] = true
			} else if kind := s.Text(hint, "kind"); !seen[kind] {
				seen[kind] = true
				hints = append(hints, shownHint{hint, kind, s.Creator(hint), s.Register(hint, "value")})
			}
		}
		return hints
	})
}

// hintsEver returns the hints about an element, oldest first, and from PromiseSchema on the dismissed ones among them.
func (s *Space) hintsEver(e op.Element) []op.Element {
	return vertices(slices.DeleteFunc(s.allEdges(e, About, incoming), func(x Edge) bool {
		dismissed := s.WasA(x.Vertex, Hint) && s.Schema() >= PromiseSchema
		return s.TypeOf(x.Vertex) != Hint && !dismissed
	}))
}
