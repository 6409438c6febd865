package appview

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
)

// app says how to show one application.
type app struct {
	name, title string
	overview    string            // the view that needs no field; empty if there is none
	views       map[string]string // the field by which a view takes its element
	types       []string          // of its vertices that view_links assigns to no application
	// page fills in the page that shows an element, or the application's first page if the element is zero.
	page func(r *Replica, p *Page, e element)
}

// element is a live vertex.
type element struct{ id, kind string }

func apps() []app {
	return []app{chatApp(), hubApp(), editorApp(), messengerApp(), goalsApp(), learnApp(), subscriptionApp(), linksApp()}
}

// Names returns the names of the applications, and links for the map of the links between them.
func Names() (names []string) {
	for _, a := range apps() {
		names = append(names, a.name)
	}
	return names
}

// CheckApp returns an error unless an application has the name.
func CheckApp(name string) error {
	_, err := findApp(name)
	return err
}

func findApp(name string) (app, error) {
	if i := slices.Index(Names(), name); i >= 0 {
		return apps()[i], nil
	}
	return app{}, errors.New(suggest.Unknown("application", name, Names()))
}

// ElementField returns the field by which a view of the applications takes an element.
func ElementField(view string) (string, error) {
	for _, a := range apps() {
		if field := a.views[view]; field != "" {
			return field, nil
		}
	}
	return "", fmt.Errorf("%s is not known to take an element", view)
}

// Overviews returns the overview of each application, by its name.
func (r *Replica) Overviews() (map[string]Value, error) {
	all := map[string]Value{}
	for _, a := range apps() {
		if a.overview != "" {
			all[a.name] = r.view(a.overview)
		}
	}
	return all, r.err
}

// summaryOf returns the line about an application, or why there is none.
func (r *Replica) summaryOf(a app) string {
	p, err := r.Page(Place{App: a.name})
	if err != nil {
		return err.Error()
	}
	return p.Summary
}

// HasRole reports whether the user has a role in the space. Without one, the applications show nothing.
func (r *Replica) HasRole() bool { return r.role() != "none" }

func (r *Replica) role() string {
	return r.view("view_links", "element", make([]byte, elementDigits/2)).text("role")
}

// appOf returns the application that shows the element of a summary. The map of links shows those of no application.
func appOf(summary Value) string {
	for _, a := range apps() {
		if a.name == summary.text("app") || slices.Contains(a.types, summary.text("type")) {
			return a.name
		}
	}
	return linksName
}

// Page returns the page of a place. If its element is not live, that is the application's first page with a notice.
func (r *Replica) Page(at Place) (*Page, error) {
	r.err = nil
	summary, p := r.summary(at.Element), &Page{}
	home := appOf(summary)
	a, err := findApp(cmp.Or(at.App, home))
	if err != nil {
		return nil, err
	}
	if p.App = a.name; r.role() == "none" {
		p.Summary, p.Notice = "no access", "The user has no role in this space, so the applications show nothing."
		if a.overview != "" {
			p.View = r.view(a.overview)
		}
		return p, r.err
	}
	var e element
	switch state := summary.text("state"); {
	case state == "deleted":
		p.Notice = fmt.Sprintf("Element %s has been deleted.", shortID(at.Element))
	case state == "missing":
		p.Notice = fmt.Sprintf("Element %s is not on this host at this time.", shortID(at.Element))
	case state == "live" && a.name != home && a.name != linksName:
		return nil, fmt.Errorf("element %s is of the type %s, which %s shows, not %s", shortID(at.Element), escape(summary.text("type")), home, a.name)
	case state == "live":
		e, p.Selected = element{at.Element, summary.text("type")}, at.Element
	}
	a.page(r, p, e)
	if e.id != "" && !slices.ContainsFunc(slices.Concat(p.Nav, p.Main, p.Side), func(b Block) bool { return b.has(e.id) }) {
		c := r.annotated(Card{ID: e.id, Title: target(summary).Text, Note: e.kind}, summary)
		p.Main = slices.Insert(p.Main, 0, Block{Title: "Selected", Style: asCards, Cards: []Card{c}})
	}
	p.Nav, p.Main, p.Side = shown(p.Nav), shown(p.Main), shown(p.Side)
	return p, r.err
}

// has reports whether a block has the card of an element.
func (b Block) has(element string) bool {
	return slices.ContainsFunc(b.Columns, func(column Block) bool { return column.has(element) }) ||
		slices.ContainsFunc(b.Cards, func(c Card) bool { return c.ID == element || Block{Cards: c.Children}.has(element) })
}

// nearest returns the element itself if it is of a type, or else the first vertex of that type within some steps along
// a relation, or else the fallback. The relation is in the syntax of queries, as in "->part_of:2".
func (r *Replica) nearest(e element, relation, kind, fallback string) string {
	if e.kind == kind {
		return e.id
	}
	if e.id != "" {
		if found := r.query("#%s %s %s", e.id, relation, kind); len(found) > 0 {
			return found[0]
		}
	}
	return fallback
}

// firstID returns an id in the first item of a list, or "".
func firstID(items []Value, key string) string {
	if len(items) == 0 {
		return ""
	}
	return items[0].id(key)
}

// entry returns a card that opens an element.
func entry(app, id, text, current string) Card {
	return Card{ID: id, To: Place{app, id}, Title: title(text), Current: id != "" && id == current}
}
