package builtin

import (
	"slices"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// mutationCodes returns the code of the one mutation that each direct edit makes.
func mutationCodes() map[string]uint64 {
	return map[string]uint64{
		"graph_create": model.CreateNode, "graph_relate": model.CreateRelation, "graph_delete": model.DeleteElement,
		"graph_set": model.SetRegister, "graph_add": model.AddValue, "graph_remove": model.RemoveValue,
		"graph_count": model.AddCount, "edit_text": model.EditText, "graph_meta": model.SetMeta,
		"graph_move": model.MoveRelation, "graph_assign": model.AssignValue, "map_put": model.PutEntry,
		"map_remove": model.RemoveEntry, "tree_move": model.MoveBranch, "tree_remove": model.RemoveBranch,
		"list_insert": model.InsertItem, "list_move": model.MoveItem, "list_set": model.SetItem,
		"list_remove": model.RemoveItem, "mark_text": model.MarkText,
	}
}

// withinDomainRules adds to the precondition of a direct edit that no application's rules forbid its mutation.
func withinDomainRules(code uint64, first apps.Precondition) apps.Precondition {
	return func(f *apps.Facts, r *model.Request, args *model.RequestArgs) (string, bool) {
		why, allowed := first(f, r, args)
		if why != "" {
			return why, false
		}
		x, elementType := requestedChange(f, r, code, args)
		if !f.History.Vocabulary.HasRules(elementType) {
			return "", allowed
		}
		if code == model.EditText && x.Name == "" {
			return "", false // the host chooses the property
		}
		space := f.History.SpaceByID[r.Space]
		p := model.Proposal{Author: r.Identity, Kind: kindOf(code), Changes: []model.Change{x}}
		if breaches := space.BreachesAtBest(p); breaches != nil {
			if mayBeAllowedAsDevice(space, p, r.At) {
				return "", false
			}
			f.NoteForbiddenEdit(r)
			return "the application forbids " + breaches[0].String(), false
		}
		// The host chooses the additions to cancel and the relation to move.
		hostChooses := code == model.RemoveValue || code == model.MoveRelation && x.Element == decode.ElementID{} ||
			code >= model.AssignValue && code <= model.RemoveEntry
		return "", allowed && !hostChooses && !space.MayBeDevice(r.Identity, r.At) && space.BreachesAtWorst(p) == nil
	}
}

// mayBeAllowedAsDevice reports whether the rules may allow a proposal to a user whose linked device its author has been.
func mayBeAllowedAsDevice(space *model.Space, p model.Proposal, at time.Duration) bool {
	for _, user := range space.UsersOf(p.Author, at)[1:] {
		p.Author = user
		if space.BreachesAtBest(p) == nil {
			return true
		}
	}
	return false
}

func kindOf(code uint64) string {
	switch {
	case code == model.EditText:
		return "text.edit"
	case code >= model.AssignValue:
		return "structure.edit"
	}
	return "graph.edit"
}

// requestedChange returns the mutation that a request asks for, and the type of its element. A new element has the zero
// id, and so has a relation to move unless there is exactly one candidate.
func requestedChange(f *apps.Facts, r *model.Request, code uint64, args *model.RequestArgs) (x model.Change, elementType string) {
	x.Code = code
	copy(x.From[:], args.From)
	copy(x.To[:], args.To)
	switch code {
	case model.CreateNode, model.CreateRelation:
		x.Name = args.Type
		return x, args.Type
	case model.MoveRelation:
		if !f.History.Vocabulary.HasRules(args.Type) {
			return x, args.Type
		}
		if candidates := relationsFrom(f.History.SpaceByID[r.Space], x.From, args.Type); len(candidates) == 1 {
			x.Element = candidates[0]
		}
		return x, args.Type
	}
	copy(x.Element[:], args.Element)
	if x.Name = args.Prop; code == model.SetMeta {
		x.Name = args.Key
	}
	var fields struct {
		Value cbor.RawMessage `cbor:"value"`
	}
	if f.History.CBOR.Unmarshal(r.Body, &fields) == nil {
		x.Value = fields.Value
	}
	if made := f.Created[x.Element]; made != nil {
		elementType = made.Type
	}
	return x, elementType
}

// relationsFrom returns the relations of a type that were created with an element as their source, or moved to it.
func relationsFrom(s *model.Space, from decode.ElementID, relationType string) (all []decode.ElementID) {
	for _, o := range s.Ops {
		for _, x := range o.Changes() {
			created := x.Code == model.CreateRelation && x.Name == relationType
			if x.From == from && (created || x.Code == model.MoveRelation) && !slices.Contains(all, x.Element) && !s.AlwaysForbidden(o) {
				all = append(all, x.Element)
			}
		}
	}
	return all
}
