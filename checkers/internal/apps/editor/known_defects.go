package editor

import (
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
