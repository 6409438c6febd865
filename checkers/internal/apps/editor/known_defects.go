package editor

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// splitDefect returns the known defect by which a split has revealed text of a deleted block, or nil.
func splitDefect(before, after *apps.Scene, f apps.Values, o *model.Operation) *truth.KnownGap {
	document, line := f.Element("document"), lineFor(f)
	concealed := rebuild(before, document, line).concealed()
	if f.Has("title") {
		line = model.ElementOf(o, 0)
	}
	if f.Text("op") != "split" || len(rebuild(after, document, line).concealed()) >= len(concealed) {
		return nil
	}
	return truth.GapOf(before.Release, truth.SplitRevealsText)
}

// lineDefect returns the known defect by which a host may lay out a line that a request reads in another way, or nil.
func lineDefect(s *apps.Scene, f apps.Values) *truth.KnownGap {
	defect := truth.GapOf(s.Release, truth.MovesTextOfLosers)
	if defect == nil {
		return nil
	}
	if !f.Has("document") && slices.ContainsFunc(s.All("Document"), func(e apps.ID) bool { return rebuild(s, e, e).history.metLoser }) {
		return defect
	}
	for _, field := range []string{"as_of", "branch", "from", "to"} {
		x, exists := lineIn(s, f, field)
		if exists && x.history.metLoser {
			return defect
		}
	}
	return nil
}
