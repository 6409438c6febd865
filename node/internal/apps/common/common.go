// Package common has what all applications share: links between their elements, and the outputs of agents.
package common

import (
	"errors"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
)

// Module returns the module.
func Module() module.Module {
	return kit.App{
		Name: "links",
		Types: []kit.Type{
			{
				Name: kit.Reference, Create: kit.Anyone(), Delete: kit.CreatorOrAdmin(),
				Registers: kit.Registers(kit.AtCreation(), "label"),
				Relations: []kit.Relation{{Name: kit.LinkFrom, Create: kit.AtCreation()}, {Name: kit.LinkTo, Create: kit.AtCreation()}},
			},
			{
				Name: kit.Hint, Create: kit.Anyone(), Delete: kit.CreatorOrAdmin(),
				Registers: kit.Registers(kit.AtCreation(), "kind", "value"),
				Relations: []kit.Relation{{Name: kit.About, Create: kit.AtCreation()}},
			},
		},
		Writes: map[string]kit.Write{
			"add_link":     {Fields: linkFields(), Draft: addLink},
			"remove_link":  kit.Deletion("reference", kit.Reference),
			"post_hint":    {Fields: kit.Fields{"about": kit.Element(), "kind": kit.Text(1, 40), "value": kit.Value()}, Draft: postHint},
			"dismiss_hint": kit.Deletion("hint", kit.Hint),
		},
		Views: map[string]kit.View{
			"view_links": {Fields: kit.Fields{"element": kit.Element()}, Render: viewLinks},
		},
	}.Module()
}

func linkFields() kit.Fields {
	return kit.Fields{
		"from": kit.Element(), "to": kit.Element().InSpace("to_space"), "to_space": kit.SpaceID().Optional(),
		"label": kit.Text(0, 100).Optional(),
	}
}

func addLink(s *kit.Space, a kit.Args, d *kit.Draft) error {
	from, to := a.Element("from"), a.Element("to")
	space, isElsewhere := s.OtherSpace(a, "to_space")
	switch {
	case a.Has("to_space") && !feature.LinksBetweenSpaces.InSchema(s.Schema()):
		return fmt.Errorf("to_space needs node release %d", feature.LinksBetweenSpaces.Release())
	case from == to:
		return errors.New("from and to must be different elements")
	case isElsewhere:
		d.LinkAcross(from, space, to, a.Text("label"))
	default:
		d.Link(from, to, a.Text("label"))
	}
	return nil
}

func postHint(_ *kit.Space, a kit.Args, d *kit.Draft) error {
	hint := d.Create(kit.Hint)
	d.SetGiven(hint, a, "kind", "value")
	d.Relate(hint, kit.About, a.Element("about"))
	return nil
}

// viewLinks shows the summary of any element, with its links and hints.
func viewLinks(s *kit.Space, a kit.Args) kit.Object {
	e := a.Element("element")
	d := s.Describe(e)
	return kit.Object{"element": e, "state": d.State, "type": d.Type, "app": d.App, "title": d.Title, "links": s.Links(e), "hints": s.Hints(e)}
}
