package apps

import (
	"reflect"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Facts is an index of all operations of a run. It is built at the end, when the creator of every element is known.
type Facts struct {
	History *model.History
	Shown   *Shown

	Created       map[decode.ElementID]*Creation
	RelationTypes map[string]bool
	Outgoing      map[views.Adjacency][]decode.ElementID  // relations, by the source that they were created with
	Incoming      map[views.Adjacency][]*model.Operation  // the creators of relations, by the target
	Deletions     map[decode.ElementID][]*model.Operation // and moves of relations
	Restorations  map[decode.ElementID][]*model.Operation
	TextEdits     map[model.PropertyRef][]*model.Operation
	TreeMoves     map[model.PropertyRef][]*model.Operation
	ByzantineEdit map[decode.ElementID]bool // a Byzantine operation created or changed the element

	forbiddenDeletions map[decode.ElementID][]*model.Operation // likewise, those that domain rules forbid
	movedTo            map[decode.ElementID][]decode.ElementID // the new targets of relations

	attribution
	CitedOp decode.Key           // the operation on which the current request's precondition was decided, if any
	state   map[reflect.Type]any // see StateOf
}

// Creation describes how an element was created.
type Creation struct {
	Op       *model.Operation
	Type     string
	Relation bool
	To       decode.ElementID // a relation's target, unless the same operation created that
}

// NewFacts indexes the operations of a history.
func NewFacts(h *model.History, shown *Shown) *Facts {
	f := &Facts{
		History:            h,
		Shown:              shown,
		Created:            map[decode.ElementID]*Creation{},
		RelationTypes:      map[string]bool{},
		Outgoing:           map[views.Adjacency][]decode.ElementID{},
		Incoming:           map[views.Adjacency][]*model.Operation{},
		Deletions:          map[decode.ElementID][]*model.Operation{},
		Restorations:       map[decode.ElementID][]*model.Operation{},
		TextEdits:          map[model.PropertyRef][]*model.Operation{},
		TreeMoves:          map[model.PropertyRef][]*model.Operation{},
		ByzantineEdit:      map[decode.ElementID]bool{},
		forbiddenDeletions: map[decode.ElementID][]*model.Operation{},
		movedTo:            map[decode.ElementID][]decode.ElementID{},
		state:              map[reflect.Type]any{},
	}
	for _, id := range decode.SortedKeys(h.Ops) {
		f.index(h.Ops[id])
	}
	for _, space := range h.Spaces {
		f.indexRetractions(space)
	}
	return f
}

// indexRetractions counts what retracts an agent's hint or message among its deletions, and their restorations among its own.
func (f *Facts) indexRetractions(space *model.Space) {
	retractions := space.PossibleRetractions()
	for _, o := range space.Ops {
		e := model.ElementOf(o, 0)
		for _, cause := range retractions[e] {
			f.Deletions[e] = append(f.Deletions[e], cause)
			for _, x := range cause.Changes() {
				f.Restorations[e] = append(f.Restorations[e], f.Restorations[x.Element]...)
			}
		}
	}
}

// index records what an operation creates, deletes and edits.
func (f *Facts) index(o *model.Operation) {
	space := f.History.SpaceByID[decode.ToKey(o.Header.Space)]
	if space == nil || o.RefuseReason == step.RefuseMalformed {
		return
	}
	for _, m := range f.History.Mutations(o) {
		target := decode.ReferencedElement(m.Parts[1])
		if !o.Honest {
			f.ByzantineEdit[target], f.ByzantineEdit[model.ElementOf(o, m.Index)] = true, true
		}
		switch m.Code {
		case model.CreateNode, model.CreateRelation:
			id, x := model.ElementOf(o, m.Index), &Creation{Op: o, Relation: m.Code == model.CreateRelation}
			if f.History.CBOR.Unmarshal(m.Parts[1], &x.Type) == nil && x.Relation && len(m.Parts) == 4 {
				x.To, f.RelationTypes[x.Type] = decode.ReferencedElement(m.Parts[3]), true
				from := views.Adjacency{Element: decode.ReferencedElement(m.Parts[2]), Kind: x.Type}
				f.Outgoing[from] = append(f.Outgoing[from], id)
				to := views.Adjacency{Element: x.To, Kind: x.Type}
				f.Incoming[to] = append(f.Incoming[to], o)
			}
			f.Created[id] = x
		case model.DeleteElement, model.MoveRelation:
			if len(o.Changes()) > 1 || !space.AlwaysForbidden(o) { // of several mutations, a replica may not see the forbidden one
				f.Deletions[target] = append(f.Deletions[target], o)
				if m.Code == model.MoveRelation && len(m.Parts) == 4 {
					f.movedTo[target] = append(f.movedTo[target], decode.ReferencedElement(m.Parts[3]))
				}
			} else {
				f.forbiddenDeletions[target] = append(f.forbiddenDeletions[target], o)
			}
		case model.RemoveValue:
			if o.Kind == model.RestoreKind && !space.AlwaysForbidden(o) {
				f.Restorations[target] = append(f.Restorations[target], o)
			}
		case model.EditText, model.MoveBranch, model.RemoveBranch:
			writes, ref := f.TreeMoves, model.PropertyRef{Element: target}
			if m.Code == model.EditText {
				writes = f.TextEdits
			}
			if len(m.Parts) > 2 && f.History.CBOR.Unmarshal(m.Parts[2], &ref.Prop) == nil {
				writes[ref] = append(writes[ref], o)
			}
		}
	}
}

// PossibleWholes returns the vertices of which a vertex may be a part through a type of relation: the target that its creation gave
// the relation, and those to which that was moved.
func (f *Facts) PossibleWholes(part decode.ElementID, relationType string) (wholes []decode.ElementID) {
	creator := f.History.Ops[CreatorOf(part[:])]
	if creator == nil {
		return nil
	}
	for _, c := range creator.Changes() {
		if c.Code == model.CreateRelation && c.Name == relationType && c.From == part {
			wholes = append(append(wholes, c.To), f.movedTo[c.Element]...)
		}
	}
	return wholes
}

// DeletionsFor returns the deletions and moves of an element that may take effect at the host of a request.
func (f *Facts) DeletionsFor(r *model.Request, e decode.ElementID) []*model.Operation {
	if len(f.forbiddenDeletions[e]) > 0 && !model.HasDomainRules(truth.ReleaseIn(f.History.Truth.Host(r.Host), r.Life)) {
		return slices.Concat(f.Deletions[e], f.forbiddenDeletions[e])
	}
	return f.Deletions[e]
}

// DeletedOrMoved reports whether anybody deleted or moved, for the host of a request, an element that an operation created.
func (f *Facts) DeletedOrMoved(r *model.Request, o *model.Operation) bool {
	for i := range model.MaxMutations {
		if len(f.DeletionsFor(r, model.ElementOf(o, i))) > 0 {
			return true
		}
	}
	return false
}

// OwnEarlierWrite reports whether a request's host had accepted the operation from its client earlier in the same boot.
// In a sealed space the same user must have written it, since another one on that host may lack its key.
func (f *Facts) OwnEarlierWrite(o *model.Operation, r *model.Request) bool {
	if !o.Honest || !AcceptedBefore(f.History.RequestOf(o), r) {
		return false
	}
	space := f.History.SpaceByID[r.Space]
	return f.History.RequestOf(o).Identity == r.Identity || space == nil || !space.Sealed() && !o.Private()
}

// AcceptedBefore reports whether r's host accepted q, which may be nil, before it received r in the same boot.
func AcceptedBefore(q, r *model.Request) bool {
	return q != nil && q.Host == r.Host && q.Life == r.Life && q.FirstStatus == step.Accepted && q.RepliedAt < r.At
}
