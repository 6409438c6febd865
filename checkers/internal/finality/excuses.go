package finality

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// excuses are the circumstances in which checkpoints may be wrong or missing.
type excuses struct {
	byzantine, wrongClocks, byzantineProposer, noQuorum, noUpgrade *report.Excuse
	newBeacons, outsideCore, checkpointLost, withheld, otherUser   *report.Excuse
	lockedOnLost, keyMissing                                       *report.Excuse
}

func declareExcuses(t *report.Table) excuses {
	return excuses{
		byzantine:         t.Excuse("byzantine-voters", "more Byzantine voters than the quorum tolerates"),
		wrongClocks:       t.Excuse("wrong-clocks", "too many voters are Byzantine or have wrong clocks"),
		byzantineProposer: t.Excuse("byzantine-proposer", "a Byzantine voter may have proposed it"),
		noQuorum:          t.Excuse("no-quorum", "too few honest voters have their votes"),
		lockedOnLost:      t.Excuse("locked-on-lost", "voters have precommitted to operations that damaged disks have lost"),
		noUpgrade:         t.Excuse("upgrade-lost", "no upgrade counts in the core"),
		newBeacons:        t.Excuse("new-beacons-down", "too few of the new beacons are well"),
		outsideCore:       t.Excuse("outside-core", truth.SkipOutsideCore),
		checkpointLost:    t.Excuse("checkpoint-lost", "a checkpoint that may have erased it no longer counts"),
		withheld:          t.Excuse("payload-withheld", "no honest host may ever have had it from its author"),
		otherUser:         t.Excuse("other-user", "it is encrypted, and another user has signed in"),
		keyMissing:        t.Excuse("key-missing", "its host cannot read an operation that may have changed a room's members"),
	}
}
