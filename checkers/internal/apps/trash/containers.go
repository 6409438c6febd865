package trash

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/traits"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

func typeOf(s *apps.Scene, e apps.ID) string { return cmp.Or(s.Type(e), s.DeletedType(e)) }

// withWholes returns a live or deleted vertex, and then all of which the relations of its creation make it a part.
func withWholes(s *apps.Scene, e apps.ID) []apps.ID {
	all := []apps.ID{e}
	for i := 0; i < len(all); i++ {
		part := all[i]
		for _, whole := range traits.Of(typeOf(s, part)).PartOf {
			relations, farEnd := s.Graph.Outgoing(part, whole.Relation), s.Graph.Target
			if whole.Relation == "completed_by" {
				relations, farEnd = s.Graph.Incoming(part, whole.Relation), s.Graph.Source
			}
			for _, r := range relations {
				isOriginal := apps.CreatorOf(r[:]) == apps.CreatorOf(part[:])
				if outer := farEnd(r); isOriginal && typeOf(s, outer) == whole.Type && !slices.Contains(all, outer) {
					all = append(all, outer)
				}
			}
		}
	}
	return all
}

// isOver reports whether the checkpoints have reached a time, if there is one.
func isOver(until *int64, chain model.Chain) bool {
	return until != nil && int64(chain[len(chain)-1].TimeMS) >= *until
}

// extendedByLateWork returns until when an item stays whose own retention is over. A container stays for the retention of the last
// text that was written in it.
func extendedByLateWork(s *apps.Scene, chain model.Chain, x item) *int64 {
	if traits.Of(s.DeletedType(x.id)).Deletion != traits.SharedTrash || truth.GapOf(s.Release, truth.ExpiresLateWork) != nil {
		return x.until
	}
	last := 0
	for _, o := range apps.Effective(s.Graph) {
		if height := chain.Height(o); height > last && writesIn(s, o, x.id) {
			last = height
		}
	}
	var until *int64
	for _, c := range slices.Backward(chain[last:]) { // the times of v0.4's checkpoints need not ascend
		end := int64(c.TimeMS) + s.Graph.Set.Retention().Milliseconds()
		until = &end
		if isOver(until, chain) {
			break
		}
	}
	return until
}

// writesIn reports whether an operation has a payload in a container or its parts. Hints are not among those.
func writesIn(s *apps.Scene, o *model.Operation, container apps.ID) bool {
	return slices.ContainsFunc(o.Holes, func(hole model.Hole) bool {
		subject := model.ElementOf(o, 0)
		if hole.Mutation >= 0 {
			subject = o.Changes()[hole.Mutation].Element
		}
		return slices.Contains(withWholes(s, subject), container)
	})
}
