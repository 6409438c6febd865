package model

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// RefreshDeadline returns when a host's subscribed views must show a change.
func (b *History) RefreshDeadline(h sim.HostID, changedAt time.Duration) time.Duration {
	return b.Truth.Clock(h, truth.Timers).Deadline(changedAt, ViewRefreshDelay)
}
