package replication

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// excuses are the circumstances in which the availability checker accepts a late, missing or incomplete answer.
type excuses struct {
	noQuorum, congested, recoveryBlocked, content, noHonestQuorum *report.Excuse
	outsideCore, noCoreQuorum, unreachable, byzantine, restarted  *report.Excuse
	retired, priorityFault, contested                             *report.Excuse
}

func declareExcuses(t *report.Table) excuses {
	return excuses{
		noQuorum:        t.Excuse("no-quorum", "no quorum reliably reachable"),
		congested:       t.Excuse("congested", "congested by the writes of that time"),
		recoveryBlocked: t.Excuse("recovery-blocked", "too few intact beacons for the others to recover"),
		content:         t.Excuse("waits-for-content", "durability waits for content"),
		noHonestQuorum:  t.Excuse("no-honest-quorum", "no honest quorum"),
		outsideCore:     t.Excuse("outside-core", truth.SkipOutsideCore),
		noCoreQuorum:    t.Excuse("no-core-quorum", truth.SkipNoCoreQuorum),
		unreachable:     t.Excuse("replicas-unreachable", "replicas not reliably reachable"),
		contested:       t.Excuse("replica-interrupted", "the only other replica that answered was interrupted between two pages"),
		byzantine:       t.Excuse("byzantine-replicas", "Byzantine replicas"),
		restarted:       t.Excuse("replica-restarted", "replica restarted"),
		retired:         t.Excuse("retired-replicas", truth.SkipRetired),
		priorityFault:   t.Excuse("priority-fault", "a fault may have kept the priority beacon from catching up"),
	}
}
