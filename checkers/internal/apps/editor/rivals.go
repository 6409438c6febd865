package editor

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// superseded returns the accepted suggestions that the main line leaves out.
func superseded(s *apps.Scene, document apps.ID) map[apps.ID]bool {
	return rebuild(s, document, document).history.losers
}

// settleRivals takes the accepted suggestions in the order of their acceptance, and leaves out those with an earlier rival.
// One that a node of schema 4 accepted always counts.
func (h *history) settleRivals() {
	h.losers = map[apps.ID]bool{}
	s := h.scene
	if !hasChanges(s) {
		return
	}
	var contenders []apps.ID
	for _, r := range s.In(h.document, "accepted_in", "Suggestion") {
		suggestion, o := s.Graph.Source(r), s.Graph.Creator(r)
		switch {
		case h.past != nil && !h.past.has(o):
		case hasAction(changesOf(o, h.document), accept):
			contenders = append(contenders, suggestion)
		default:
			h.winners = append(h.winners, suggestion)
		}
	}
	for _, suggestion := range contenders {
		switch {
		case h.losers[suggestion] || slices.Contains(h.winners, suggestion):
		case h.hasRival(suggestion):
			h.losers[suggestion] = true
		default:
			h.winners = append(h.winners, suggestion)
		}
	}
}

// hasRival reports whether a suggestion that counts edits the same place as another, and neither builds on the other.
func (h *history) hasRival(suggestion apps.ID) bool {
	buildsOn := func(later, earlier apps.ID) bool {
		return slices.ContainsFunc(h.acceptances(earlier), func(o *model.Operation) bool { return h.follows(h.creatorOf(later), o) })
	}
	mine := h.gapsOf(suggestion)
	return slices.ContainsFunc(h.winners, func(other apps.ID) bool {
		touches := slices.ContainsFunc(h.gapsOf(other), func(g gap) bool { return slices.Contains(mine, g) })
		return touches && !buildsOn(suggestion, other) && !buildsOn(other, suggestion)
	})
}

// gap is the place before or after a character.
type gap struct {
	character cursor
	after     bool
}

func (h *history) gapsOf(suggestion apps.ID) (gaps []gap) {
	for _, e := range editsOf(h.creatorOf(suggestion), h.document) {
		if len(e.text) > 0 && e.text[0]>>8 != markerPlane {
			gaps = append(gaps, gap{e.left, true}, gap{e.right, false})
		}
		for i := range min(e.deleted, 1<<16) {
			gaps = append(gaps, gap{advanced(e.first, i), false}, gap{advanced(e.first, i), true})
		}
	}
	return gaps
}
