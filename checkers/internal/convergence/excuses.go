package convergence

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
)

// excuses are the circumstances in which a correct node may violate a property. Of the applications' oracles, only that of files has any.
type excuses struct {
	lostDisk, fullDisk, stranded, excerpt, hostDown, outsideCore     *report.Excuse
	unsavedWrite, rolledBack, namedVersion, parentLimit, userChanged *report.Excuse
	invalidated, noKey, byzantineEdit                                *report.Excuse
	conflictingMarks, wrongClock, roleChangedAgain                   *report.Excuse
}

func declareExcuses(t *report.Table) excuses {
	return excuses{
		lostDisk:    t.Excuse("lost-disk", "its host's disk may have been lost, damaged or restored from a backup"),
		fullDisk:    t.Excuse("full-disk", "its host's disk refused a commit, or had no room for an operation"),
		stranded:    t.Excuse("stranded", model.SkipStranded),
		excerpt:     t.Excuse("excerpt", model.SkipExcerpt),
		hostDown:    t.Excuse("host-down", "its host went down before it could reply"),
		outsideCore: t.Excuse("outside-core", "its host is retired, or under a fault that never ends"),

		unsavedWrite: t.Excuse("unsaved-write", "it began a new chain before the earlier write was saved"),
		rolledBack:   t.Excuse("rolled-back", "its host went back to a release that refuses the earlier write"),
		namedVersion: t.Excuse("named-version", "it edits a named version, and follows only that"),
		parentLimit:  t.Excuse("parent-limit", "it names as many parents as an operation can"),
		userChanged:  t.Excuse("user-changed", "another user signed in while it waited"),

		invalidated:   t.Excuse("invalidated", "an operation that it builds on may be invalidated"),
		noKey:         t.Excuse("no-key", "its user may be unable to decrypt an operation that it builds on"),
		byzantineEdit: t.Excuse("byzantine-edit", "a Byzantine host has edited the property"),

		conflictingMarks: t.Excuse("conflicting-marks", "no position suits all marks"),
		wrongClock:       t.Excuse("wrong-clock", "a wrong clock may decide"),
		roleChangedAgain: t.Excuse("role-changed-again", "the view shows a role that the user got after that one"),
	}
}

// The reasons for which several properties leave a case unevaluated.
const (
	skipSampled      = apps.SkipSampled
	skipRunCut       = apps.SkipRunCut
	skipUnknownOps   = apps.SkipUnknownOps
	skipInvalidOps   = "replica has invalid operations"
	skipNoAnswer     = "replica did not answer"
	skipNotFolded    = "state not folded"
	skipUndecodable  = apps.SkipUndecodable
	skipNotRefreshed = apps.SkipNotRefreshed
)

// namesMostParents reports whether an operation's host may have had more heads than it could name. The operation may then be
// ordered before one that its client had seen.
func namesMostParents(o *model.Operation) bool { return len(o.Header.Deps) == model.MaxDeps }
