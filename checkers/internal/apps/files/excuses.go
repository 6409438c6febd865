package files

import "github.com/lifegraph-os/lgos-sim/checkers/internal/report"

// excuses are the circumstances in which a correct node may lose content that a user could restore.
type excuses struct {
	expiredEarly, cannotRepublish *report.Excuse
}

func declareExcuses(t *report.Table) excuses {
	return excuses{
		expiredEarly:    t.Excuse("expired-early", "a wrong clock may have ended the retention"),
		cannotRepublish: t.Excuse("cannot-republish", "its author's host may lack the data, the room or the right to publish it again"),
	}
}
