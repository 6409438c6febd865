package delivery

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// excuses are the circumstances in which a correct node may violate a property.
type excuses struct {
	outsideCore, authorOutsideCore, onlyAuthor, stranded, corrupted, paused *report.Excuse
	needsSignaling, otherNeighbours, byzantinePeers, lastingFault           *report.Excuse
	noCredit, noHandshake, catchingUp                                       *report.Excuse
}

func declareExcuses(t *report.Table) excuses {
	return excuses{
		outsideCore:       t.Excuse("outside-core", truth.SkipOutsideCore),
		authorOutsideCore: t.Excuse("author-outside-core", truth.SkipNotInCore),
		onlyAuthor:        t.Excuse("only-author", "only the author had it, and is down or may have lost it"),
		stranded:          t.Excuse("stranded", model.SkipStranded),
		corrupted:         t.Excuse("corrupted", "after a corruption fault"),
		paused:            t.Excuse("paused", truth.SkipPaused),
		needsSignaling:    t.Excuse("needs-signaling", "dial needs signaling"),
		otherNeighbours:   t.Excuse("other-neighbours", "has other neighbours"),
		byzantinePeers:    t.Excuse("byzantine-peers", "Byzantine peers may use up the link"),
		lastingFault:      t.Excuse("lasting-fault", "a fault lasts"),
		noCredit:          t.Excuse("no-credit", skipNoCredit),
		noHandshake:       t.Excuse("no-handshake", "handshake incomplete"),
		catchingUp:        t.Excuse("catching-up", "catch-up may be in progress"),
	}
}
