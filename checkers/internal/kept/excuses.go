package kept

import "github.com/lifegraph-os/lgos-sim/checkers/internal/report"

// excuses are the circumstances in which a saved text may be missing.
type excuses struct {
	sourceChanged, linked, retention, disksLost, byzantine *report.Excuse
	ownDisk, refused, crowded, rightLost, quota            *report.Excuse // at its own host
}

func declareExcuses(t *report.Table) excuses {
	return excuses{
		sourceChanged: t.Excuse("source-changed", "an agent derived it from something that was deleted or edited"),
		linked:        t.Excuse("linked-device", "its only reader has since become another user's linked device"),
		retention:     t.Excuse("retention-over", "it may have outlasted its time in the trash"),
		disksLost:     t.Excuse("disks-lost", "its operation was lost with disks, which durability checks"),
		byzantine:     t.Excuse("byzantine-remover", "a Byzantine user was entitled to remove it"),
		ownDisk:       t.Excuse("own-disk-lost", "its host's disk was lost, damaged or restored"),
		refused:       t.Excuse("commit-refused", "its host's disk refused a commit, so the budget was not known in time"),
		crowded:       t.Excuse("pins-fill-quota", "its host's pinned records filled the quota"),
		rightLost:     t.Excuse("right-lost", "its user, or the creator of its container, may have lost a right"),
		quota:         t.Excuse("user-quota", "a write since the restart may have taken its place in the user's quota"),
	}
}

// The reasons for which a text is not evaluated.
const (
	skipRemoved  = "an entitled user asked to remove it"
	skipUnplaced = "no reply names its container"
	skipNoReader = "none of its readers has a running host"
	skipNotDue   = "not yet due at its reader"
	skipCutOff   = "beyond the limit of its view"
	skipRunCut   = "run cut short"
)
