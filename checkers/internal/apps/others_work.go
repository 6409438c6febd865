package apps

import (
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/traits"
)

// TakesOthersWork says what another user wrote that a plain member would take away by deleting a live channel or document. It
// returns "" if there is nothing, for other users and elements, and before charter version 3.
func (s *Scene) TakesOthersWork(container ID) string {
	if !feature.OthersWork.InCharter(s.Graph.Set.CharterVersion()) || s.Role >= model.RoleAdmin || !s.Is(container, "Channel", "Document") {
		return ""
	}
	for _, part := range traits.Names() {
		for _, e := range s.workIn(container, part) {
			if s.Creator(e) != s.User {
				return fmt.Sprintf("%s %.6x holds another user's %s %.6x", s.Type(container), container, part, e)
			}
		}
	}
	editsText := func(c model.Change) bool { return c.Code == model.EditText && c.Element == container }
	for _, o := range Effective(s.Graph) {
		if o.User != s.User && slices.ContainsFunc(o.Changes(), editsText) {
			return fmt.Sprintf("%s %.6x holds another user's edit %s", s.Type(container), container, o)
		}
	}
	return ""
}

// workIn returns a container's live parts of a type, if they count as their creators' work.
func (s *Scene) workIn(container ID, partType string) (parts []ID) {
	for _, whole := range traits.Of(partType).PartOf {
		if whole.IsWork {
			parts = append(parts, s.Sources(container, whole.Relation, partType)...)
		}
	}
	return parts
}

// MayHoldOthersWork reports whether the host of a request may have had to deny the deletion of an element for TakesOthersWork.
func (f *Facts) MayHoldOthersWork(r *model.Request, e ID) bool {
	space, made := f.History.SpaceByID[r.Space], f.Created[e]
	if made == nil || made.Type != "Channel" || !feature.OthersWork.InCharter(space.CharterVersion()) {
		return false
	}
	leadsThere := func(c model.Change) bool { return c.To == e }
	return space.HasRole(r.Identity, model.RoleAdmin, r.At) != model.Yes && slices.ContainsFunc(space.StoredOps(), func(o *model.Operation) bool {
		return o.Author != r.Identity && slices.ContainsFunc(o.Changes(), leadsThere)
	})
}

// MayBeRestored reports whether some host may have seen a deletion of an element cancelled when a request was decided.
func (f *Facts) MayBeRestored(e ID, deletion *model.Operation, r *model.Request) bool {
	ofDeletion := func(dot ID) bool { return CreatorOf(dot[:]) == deletion.ID }
	cancels := func(c model.Change) bool { return c.Restores && slices.ContainsFunc(c.Cancels, ofDeletion) }
	return slices.ContainsFunc(f.Restorations[e], func(o *model.Operation) bool {
		return (!o.Honest || o.At <= r.AsDecided().At) && slices.ContainsFunc(o.Changes(), cancels)
	})
}
