package model

import (
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// A host restarts at 5 s. It reads one checkpoint from its disk, and fetches the other again at 8 s.
func TestCheckpointsSince(t *testing.T) {
	s := &Space{}
	certificate := func() *Operation { return &Operation{Resolved: true, Space: s, Proves: &Checkpoint{}} }
	saved, lost := certificate(), certificate()
	b := &History{certified: map[sim.HostID][]appliedCheckpoint{1: {
		{saved, time.Second, 5 * time.Second}, {lost, 3 * time.Second, 5 * time.Second},
		{saved, 5 * time.Second, truth.Forever}, {lost, 8 * time.Second, truth.Forever},
	}}}
	for _, c := range []struct {
		at   time.Duration
		want bool
	}{{2 * time.Second, true}, {4 * time.Second, false}, {6 * time.Second, true}, {9 * time.Second, false}} {
		later := b.checkpointsSince(1, s, c.at)
		if slices.Contains(later, saved.Proves) || slices.Contains(later, lost.Proves) != c.want {
			t.Errorf("at %v: want only the lost checkpoint to be later: %t, got %d", c.at, c.want, len(later))
		}
	}
}
