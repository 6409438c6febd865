package trash

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Only an empty module can be deleted, but a lesson may be on its way to it. That lesson would be in no course, and be erased with
// the module. So the node of its author, or of the deleter, restores the module.

// MayStrandLesson reports whether an operation can leave a lesson in a deleted module.
func MayStrandLesson(o *op.Operation) bool {
	return o.Kind == "delete_module" || o.Kind == "create_lesson" || o.Kind == op.RestoreElement
}

// ModuleRestorations returns the restorations of the modules in the trash whose deletion has missed a lesson, as far as they are
// the user's to sign.
func ModuleRestorations(s *kit.Space, isTaught func(s *kit.Space, lesson, module op.Element) bool) (drafts []op.Draft) {
	b, enabled := binOf(s)
	if !enabled {
		return nil
	}
	for _, e := range b.graph.DeletedVertices() {
		if !b.WasA(e, "Module") {
			continue
		}
		x, found := b.find(e)
		_, isInDeletedCourse := b.deletedWholeOf(e)
		if !found || isInDeletedCourse || !b.mayRestore(x) || b.hasExpired(x) {
			continue
		}
		isStranded := func(lesson op.Element) bool {
			return isTaught(s, lesson, e) && b.isMissedBy(x, lesson) && b.isInvolved(x, lesson)
		}
		if slices.ContainsFunc(b.Sources(e, kit.PartOf, "Lesson"), isStranded) {
			d := op.Draft{Kind: op.RestoreElement}
			d.Add(b.graph.Restoration(e))
			drafts = append(drafts, d)
		}
	}
	return drafts
}

// isMissedBy reports whether a live part was created or restored concurrently with each deletion of its whole.
func (b bin) isMissedBy(whole deleted, part op.Element) bool {
	arrivals := append([]*op.Operation{b.Creation(part)}, b.graph.Restorations(part)...)
	return slices.ContainsFunc(arrivals, func(arrival *op.Operation) bool {
		isOrdered := func(deletion *op.Operation) bool {
			return b.InPastOf(arrival.ID, deletion.ID) || b.InPastOf(deletion.ID, arrival.ID)
		}
		return !slices.ContainsFunc(whole.deletions, isOrdered)
	})
}

// isInvolved reports whether the user has created a part, or deleted its whole.
func (b bin) isInvolved(whole deleted, part op.Element) bool {
	return b.Creator(part) == b.Me || slices.ContainsFunc(whole.deletions, func(o *op.Operation) bool { return b.authorOf(o) == b.Me })
}
