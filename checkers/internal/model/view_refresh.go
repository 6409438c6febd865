package model

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// RefreshDeadline returns when a host's subscribed views must show a change. Its timers wait for the CPU, so the time in which it has
// validated operations does not count. That time follows from the scenario, and not from the cost that the node reports.
func (b *History) RefreshDeadline(h sim.HostID, changedAt time.Duration) time.Duration {
	clock := b.Truth.Clock(h, truth.Timers)
	due := clock.Deadline(changedAt, ViewRefreshDelay)
	busy := b.validating[h]
	first, _ := slices.BinarySearchFunc(busy, changedAt, func(p truth.Pause, at time.Duration) int { return cmp.Compare(p.End, at) })
	for _, p := range busy[first:] {
		if p.Begin > due {
			break
		}
		clock = clock.Without(p)
		due = clock.Deadline(changedAt, ViewRefreshDelay)
	}
	return due
}

// noteValidation records the CPU time that the scenario charges a host for an operation that it has just applied.
func (b *History) noteValidation(e *sim.Event) {
	cost := b.Truth.Node.Validation
	isFromPeer := e.Key.Src != e.Host && e.Key.Src != 0
	if cost == 0 || !isFromPeer {
		return
	}
	busy := b.validating[e.Host]
	if last := len(busy) - 1; last >= 0 && busy[last].End >= e.Key.At {
		busy[last].End += cost
		return
	}
	b.validating[e.Host] = append(busy, truth.Pause{Begin: e.Key.At, End: e.Key.At + cost})
}
