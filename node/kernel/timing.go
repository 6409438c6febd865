package kernel

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
)

// Timing holds the timing parameters that a node release declares. Package node/internal/timing explains each.
type Timing struct {
	Handshake, Relink, BackoffMin, BackoffMax, ProbeTimeout, ShuffleCycle time.Duration
	SignalRenewal, SignalLease, SignalRedialMin, SignalRedialMax          time.Duration
	GossipPeriod, Flush, Repair, CatchUp                                  time.Duration
	AnnounceBatch, AnnounceTimeout, TreeRebuild                           time.Duration
	Retry, QuorumRound, QuorumPace, Hedge, BeaconSilence                  time.Duration
	LongestSilence, LongestWait, LeafStay                                 time.Duration
	TaskTimeout                                                           time.Duration
	BootVerify, BootReplay                                                time.Duration
	TaskTries                                                             int
}

// Timing returns the timing parameters of the release. All releases of this build have the same.
func (Version) Timing() Timing {
	return Timing{
		Handshake: timing.Handshake, Relink: timing.Relink, BackoffMin: timing.BackoffMin, BackoffMax: timing.BackoffMax,
		ProbeTimeout: timing.ProbeTimeout, ShuffleCycle: timing.ShuffleCycle,
		SignalRenewal: timing.SignalRenewal, SignalLease: timing.SignalLease,
		SignalRedialMin: timing.SignalRedialMin, SignalRedialMax: timing.SignalRedialMax,
		GossipPeriod: timing.GossipPeriod, Flush: timing.Flush, Repair: timing.Repair, CatchUp: timing.CatchUp,
		AnnounceBatch: timing.AnnounceBatch, AnnounceTimeout: timing.AnnounceTimeout, TreeRebuild: timing.TreeRebuild,
		Retry: timing.Retry, QuorumRound: timing.QuorumRound, QuorumPace: timing.QuorumPace, Hedge: timing.Hedge,
		BeaconSilence: timing.BeaconSilence, TaskTimeout: timing.TaskTimeout, TaskTries: timing.TaskTries,
		BootVerify: timing.BootVerify, BootReplay: timing.BootReplay,
		LongestSilence: timing.LongestSilence, LongestWait: timing.LongestWait, LeafStay: timing.LeafStay,
	}
}
