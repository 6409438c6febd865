package apps

import (
	"maps"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// Record describes a type of vertex whose registers users set directly. Any writer creates one, and its creator or an admin
// deletes it.
type Record struct {
	Type               string
	Required, Optional Fields   // its registers, as fields of the request that creates it
	Meanings           Meanings // of its registers and ParentField, apart from those in Projection.Meanings
	Editors            model.Actors
	Relations          map[string]model.RelationRules

	ParentField    string // of that request, which becomes a part_of relation; "" if there is none
	ParentTypes    []string
	ParentOptional bool
	ParentDenial   func(s *Scene, parent ID) string // says why the user may not add a part to it; nil lets any writer
}

// AddTo adds its rules to a projection, and the requests create_X, update_X and delete_X.
func (r Record) AddTo(p *Projection) {
	const deleters = model.ItsCreator | model.AdminsAndUp
	field, registers := strings.ToLower(r.Type), maps.Clone(r.Optional)
	maps.Copy(registers, r.Required)
	names := slices.Sorted(maps.Keys(registers))
	p.Types[r.Type] = model.VertexRules{
		Permissions: model.Permissions{Create: By(model.AnyWriter), Delete: By(deleters), Props: Registers(nil, r.Editors, names...)},
		Relations:   r.Relations,
	}
	one := withArticle(field)
	itself := Meanings{field: "the " + field}
	updated := maps.Clone(itself)
	maps.Copy(updated, r.Meanings)
	delete(updated, r.ParentField)
	p.Writes["create_"+field] = r.creation(names).Described("Creates "+one+". Needs release 4.", r.Meanings)
	p.Writes["update_"+field] = WriteSpec{
		About: "Sets the given registers of " + one + ". " + whoMay(r.Editors), Meanings: updated,
		Required: Fields{field: ElementID}, Optional: registers, Names: map[string][]string{field: {r.Type}}, Says: Sets(field, names...),
		Denial: func(s *Scene, f Values) string {
			if !slices.ContainsFunc(names, f.Has) {
				return "it sets nothing"
			}
			return s.ForbidsAll(r.Editors, f.Element(field))
		},
	}
	p.Writes["delete_"+field] = Deletion(field, deleters, r.Type).Described("Deletes "+one+". "+whoMay(deleters), itself)
}

// ForbidsAll is Forbids for actors that may include model.Successors.
func (s *Scene) ForbidsAll(who model.Actors, e ID) string {
	if who&model.Successors != 0 && feature.Succession.InCharter(s.Graph.Set.CharterVersion()) {
		who |= model.OwnersOnly
	}
	return s.Forbids(who, e)
}

func withArticle(noun string) string {
	if strings.IndexAny(noun, "aeiou") == 0 {
		return "an " + noun
	}
	return "a " + noun
}

// whoMay says in a sentence who may change a record.
func whoMay(who model.Actors) string {
	switch {
	case who&model.AnyWriter != 0:
		return "Any writer may."
	case who&model.ItsCreator != 0 && who&model.AdminsAndUp != 0:
		return "Its creator and admins may."
	case who&model.Successors != 0:
		return "Its creator may, and under charter version 3 owners."
	case who&model.ItsCreator != 0:
		return "Its creator may."
	case who&model.AdminsAndUp != 0:
		return "Admins may."
	}
	return "Owners may."
}

func (r Record) creation(registers []string) WriteSpec {
	w := WriteSpec{Required: maps.Clone(r.Required), Optional: maps.Clone(r.Optional), Says: Creates(r.Type, registers)}
	if r.ParentField == "" {
		return w
	}
	if w.Names = map[string][]string{r.ParentField: r.ParentTypes}; r.ParentOptional {
		w.Optional[r.ParentField] = ElementID
	} else {
		w.Required[r.ParentField] = ElementID
	}
	if r.ParentDenial != nil {
		w.Denial = func(s *Scene, f Values) string { return r.ParentDenial(s, f.Element(r.ParentField)) }
	}
	w.Says = func(x *Write) (why, skip string) {
		if x.Fields[r.ParentField] == nil {
			return Creates(r.Type, registers)(x)
		}
		return Creates(r.Type, registers, Mutation{model.CreateRelation, "part_of", 0, Field(r.ParentField)})(x)
	}
	return w
}

// SummaryOrNull returns the Summary of an element, or nil for the zero one.
func (s *Scene) SummaryOrNull(e ID) any {
	if e == (ID{}) {
		return nil
	}
	return s.Summary(e)
}

// ListLimit accepts the field "limit" of a view, which bounds each of its lists.
func ListLimit() Validator { return IntRange(1, 1000) }

// PageLength returns how many items a list of a view has at most: the number in a field of the request, or else the host's default.
func (s *Scene) PageLength(f Values, field string) int {
	if !f.Has(field) {
		return s.Limit(truth.PageItems)
	}
	return int(f.Int(field))
}

// Leading returns as many of the first items of a list as the field "limit" allows.
func Leading[T any](s *Scene, f Values, list []T) []T {
	return list[:min(len(list), s.PageLength(f, "limit"))]
}

// Trailing is like Leading for the last items.
func Trailing[T any](s *Scene, f Values, list []T) []T {
	return list[len(list)-len(Leading(s, f, list)):]
}

// Where returns a new list of the items that meet a condition.
func Where[T any](list []T, meets func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(list), func(x T) bool { return !meets(x) })
}
