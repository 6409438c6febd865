package model

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// hostLife is one boot of a host.
type hostLife struct {
	host sim.HostID
	life uint32
}

func (b *History) noteRetirement(e *sim.Event) {
	if e.What != truth.Retirement {
		return
	}
	if b.retired == nil {
		b.retired = map[hostLife]bool{}
	}
	b.retired[hostLife{e.Host, e.Life}] = true
	b.retired[hostLife{e.Host, b.Lives[e.Host]}] = true // if that is an earlier one, checkers were shown no boot since
}

// ObserveRetired records what happens to the disk of a retired host. rollout.Screen calls it for each checker that embeds the history.
func (b *History) ObserveRetired(e *sim.Event) { b.recordDisk(e) }

// CountLeftBehind returns how many hosts of an upgraded space count as gone now, or 0 for another space.
func (b *History) CountLeftBehind(space decode.Key) (n int) {
	s := b.SpaceByID[space]
	for i := 0; s != nil && len(s.Upgrades()) > 0 && i < len(b.Truth.Hosts); i++ {
		h := sim.HostID(i + 1)
		if b.IsRetired(h, b.Lives[h]) && slices.Contains(b.Truth.Host(h).Spaces, space) {
			n++
		}
	}
	return n
}

// IsRetired reports whether a host has come to count as gone in one of its boots. From then on, checkers are shown only the
// operations that it signs, and their requests. See truth.Retirement.
func (b *History) IsRetired(h sim.HostID, life uint32) bool { return b.retired[hostLife{h, life}] }
