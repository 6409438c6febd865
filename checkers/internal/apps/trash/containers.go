package trash

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/traits"
)

// isOver reports whether the checkpoints have reached a time, if there is one.
func isOver(until *int64, chain model.Chain) bool {
	return until != nil && int64(chain[len(chain)-1].TimeMS) >= *until
}

// extendedByLateWork returns until when an item stays whose own retention is over. A container stays for the retention of the last
// text that was written in it.
func extendedByLateWork(s *apps.Scene, chain model.Chain, x item) *int64 {
	if traits.Of(s.DeletedType(x.id)).Deletion != traits.SharedTrash || !keepsLateWork(s) {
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
	return slices.ContainsFunc(o.Holes, func(hole model.Hole) bool { return slices.Contains(s.WithWholes(subjectOf(o, hole)), container) })
}

// subjectOf returns the vertex whose text a payload is.
func subjectOf(o *model.Operation, hole model.Hole) apps.ID {
	if hole.Mutation < 0 {
		return model.ElementOf(o, 0)
	}
	return o.Changes()[hole.Mutation].Element
}

// ownTexts says for each vertex in which the user has written a payload whether one is "kept", or all are "erased". What only
// repeats other text does not count.
func ownTexts(s *apps.Scene) map[apps.ID]string {
	states, erasures := map[apps.ID]string{}, s.Graph.Set.Erasures()
	for _, o := range apps.Where(apps.Effective(s.Graph), func(o *model.Operation) bool { return o.User == s.User }) {
		for i, hole := range o.Holes {
			id, subject := model.ElementOf(o, i), subjectOf(o, hole)
			if slices.Contains([]string{"Section", "Block"}, s.TypeEver(subject)) {
				continue
			}
			for _, e := range s.WithWholes(subject) {
				if erasures.Erased[id] == nil && !erasures.Promised[id] {
					states[e] = "kept"
				} else if states[e] == "" {
					states[e] = "erased"
				}
			}
		}
	}
	return states
}
