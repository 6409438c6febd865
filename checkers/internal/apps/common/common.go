// Package common describes the links and hints that all applications share.
package common

import (
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

const creatorOrAdmin = model.ItsCreator | model.AdminsAndUp

// App describes them.
func App() apps.App {
	fixed := model.RelationRules{Permissions: model.Permissions{Create: apps.By(model.CreatingOp)}}
	immutable := func(registers ...string) model.Permissions {
		return model.Permissions{
			Create: apps.By(model.AnyWriter), Delete: apps.By(creatorOrAdmin), Props: apps.Registers(nil, model.CreatingOp, registers...),
		}
	}
	return apps.Projection{
		Name: "links",
		Invariants: []apps.Invariant{{
			Name: "hints-stay-replaced", Statement: "A hint that a newer one has replaced is not shown again when that is dismissed.",
			Views: []string{"view_links"}, Check: showsReplacedHint, AddedLater: true,
		}},
		Types: map[string]model.VertexRules{
			"Reference": {Permissions: immutable("label"), Relations: map[string]model.RelationRules{"link_from": fixed, "link_to": fixed}},
			"Hint":      {Permissions: immutable("kind", "value"), Relations: map[string]model.RelationRules{"about": fixed}},
		},
		Writes: map[string]apps.WriteSpec{
			"add_link": {
				About: "Links two elements of any applications. Needs release 4.",
				Meanings: apps.Meanings{
					"from":     "the element that refers to the other",
					"to":       "the element that it refers to",
					"to_space": "after v0.6: the space of to, which the node need not have",
					"label":    "what the link means",
				},
				Required: apps.Fields{"from": apps.ElementID, "to": apps.ElementID},
				Optional: apps.Fields{"label": apps.TextOf(0, 100), "to_space": apps.BytesOf(len(decode.Key{}))},
				Names:    map[string][]string{"from": nil, "to": nil}, SpaceOf: map[string]string{"to": "to_space"},
				Denial: linksToItself, Effect: linked,
			},
			"remove_link": apps.Deletion("reference", creatorOrAdmin, "Reference").Described(
				"Removes a link. Its creator and admins may.", apps.Meanings{"reference": "the link"}),
			"post_hint": {
				About: "Shows an agent's output beside an element. It hides older hints of the same kind. Needs release 4.",
				Meanings: apps.Meanings{
					"about": "the element",
					"kind":  "what the hint is, such as summary",
					"value": "the value",
				},
				ForAgents: true,
				Required:  apps.Fields{"about": apps.ElementID, "kind": apps.TextOf(1, 40), "value": apps.AnyValue},
				Names:     map[string][]string{"about": nil},
				Says:      apps.Creates("Hint", []string{"kind", "value"}, apps.Mutation{model.CreateRelation, "about", 0, apps.Field("about")}),
			},
			"dismiss_hint": apps.Deletion("hint", creatorOrAdmin, "Hint").Described(
				"Removes a hint. Its creator and admins may.", apps.Meanings{"hint": "the hint"}),
		},
		Views: map[string]apps.ViewSpec{
			"view_links": {
				About:    "Shows the summary of an element of any application, with its links and hints. Needs release 4.",
				Meanings: apps.Meanings{"element": "the element, as $name of the step that created it"},
				Required: apps.Fields{"element": apps.ElementID}, Render: viewLinks,
			},
		},
	}.App()
}

func linksToItself(_ *apps.Scene, f apps.Values) string {
	if f.Element("from") == f.Element("to") {
		return "it links an element to itself"
	}
	return ""
}

func linked(_, after *apps.Scene, f apps.Values, o *model.Operation) string {
	var space any // as a link shows it
	if f.Has("to_space") && f.Identity("to_space") != o.Space.ID {
		space = f.Identity("to_space")
	}
	for _, link := range after.Links(f.Element("from")) {
		if link["reference"] == model.ElementOf(o, 0) && link["direction"] == "out" && link["space"] == space &&
			link["element"] == f.Element("to") && link["label"] == f.Text("label") {
			return ""
		}
	}
	return "that does not add the link"
}

func viewLinks(s *apps.Scene, f apps.Values) apps.Object {
	view := s.Summary(f.Element("element"))
	view["links"], view["hints"] = s.Links(f.Element("element")), s.Hints(f.Element("element"))
	return view
}

func showsReplacedHint(s *apps.Scene, _ string, f, got apps.Values) string {
	all := s.HintsEver(f.Element("element"))
	for _, shown := range got.Maps("hints") {
		for _, newer := range all[slices.Index(all, shown.Element("hint"))+1:] {
			if s.HintKind(newer) == shown.Text("kind") {
				return fmt.Sprintf("showed hint %.6x, which hint %.6x has replaced", shown.Element("hint"), newer)
			}
		}
	}
	return ""
}
