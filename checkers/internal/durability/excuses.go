package durability

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// excuses are the circumstances in which a write may be lost, denied or late.
type excuses struct {
	faultyHolders, diskLost, outsideCore, noCoreQuorum, tooFewHosts   *report.Excuse
	tooFewPeers, fullPeers, farBeacons, stranded                      *report.Excuse
	content, contentDeleted, paused, stalled, queued                  *report.Excuse
	commitRefused, commitPending, laterFormat, unreclaimed, quotaFell *report.Excuse
	reserveUsed, promised, beaconsUnreachable, tooFewSpares           *report.Excuse
}

func declareExcuses(t *report.Table) excuses {
	return excuses{
		faultyHolders:      t.Excuse("faulty-holders", "too many faulty holders"),
		diskLost:           t.Excuse("disk-lost", "disk lost"),
		outsideCore:        t.Excuse("outside-core", truth.SkipOutsideCore),
		noCoreQuorum:       t.Excuse("no-core-quorum", truth.SkipNoCoreQuorum),
		tooFewHosts:        t.Excuse("few-replicas", "too few honest replicas"),
		tooFewPeers:        t.Excuse("few-neighbours", "too few reachable neighbours"),
		fullPeers:          t.Excuse("full-neighbours", "too few of its author's neighbours have room on their disks"),
		farBeacons:         t.Excuse("far-beacons", "a round trip to its beacons outlasts a round"),
		stranded:           t.Excuse("stranded", model.SkipStranded),
		content:            t.Excuse("waits-for-content", "durability waits for content"),
		contentDeleted:     t.Excuse("content-deleted", "content deleted before it was durable"),
		paused:             t.Excuse("paused", truth.SkipPaused),
		stalled:            t.Excuse("link-stalled", model.SkipStalled),
		queued:             t.Excuse("request-queued", "the last request may still be queued"),
		commitRefused:      t.Excuse("commit-refused", "disk refused a commit"),
		commitPending:      t.Excuse("commit-pending", "another commit pending"),
		laterFormat:        t.Excuse("later-format", "records of a later disk format"),
		unreclaimed:        t.Excuse("not-reclaimed", "evicted space not yet reclaimed"),
		quotaFell:          t.Excuse("quota-fell", "quota fell recently"),
		reserveUsed:        t.Excuse("reserve-used", "the user's writes used up the reserve"),
		promised:           t.Excuse("promised-records", "full of promised records"),
		beaconsUnreachable: t.Excuse("beacons-unreachable", "beacons unreachable"),
		tooFewSpares:       t.Excuse("few-spares", "too few spares"),
	}
}
