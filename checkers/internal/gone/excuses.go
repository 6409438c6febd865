package gone

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
)

// excuses are the circumstances in which a deleted text may outlast its deadline.
type excuses struct {
	noCheckpoints, beforeUpgrade, version, partly, proposed *report.Excuse
	undone, swept, notDurable, invalidated, task            *report.Excuse
	noEraser, noQuorum, byzantine                           *report.Excuse
}

func declareExcuses(t *report.Table) excuses {
	return excuses{
		noCheckpoints: t.Excuse("no-checkpoints", "its space has no checkpoints"),
		beforeUpgrade: t.Excuse("before-upgrade", "it was written before its space's upgrade"),
		version:       t.Excuse("saved-version", "a saved version may show it"),
		partly:        t.Excuse("partly-deleted", "its paragraph may be only partly deleted"),
		proposed:      t.Excuse("proposed", "it was proposed in a branch or a suggestion, or its deletion by one that may be superseded"),
		undone:        t.Excuse("maybe-undone", "an undo, a redo or a restoration in its document may have brought it back"),
		swept:         t.Excuse("swept", "a member who did not write it deleted its container"),
		notDurable:    t.Excuse("not-durable", "it or its deletion was not reported durable"),
		invalidated:   t.Excuse("invalidated", "its container or its deletion may be invalidated, or it is and something of it remains in effect"),
		task:          t.Excuse("in-task", "it is in the input or the result of a task"),
		noEraser:      t.Excuse("no-eraser", "neither its author nor an admin who can read it was connected for long enough"),
		noQuorum:      t.Excuse("no-quorum", "the beacons may have been unable to certify"),
		byzantine:     t.Excuse("byzantine-restorer", "a Byzantine user may have restored it"),
	}
}

// The reasons for which a deleted text is not evaluated.
const (
	skipRestored = "somebody asked to restore it"
	skipNoMark   = "it is too common to search for"
	skipCopied   = "a user has copied it"
	skipNotDue   = "not yet due"
	skipRunCut   = "run cut short"
)
