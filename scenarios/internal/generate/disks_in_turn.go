package generate

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// sometimesLoseDisksInTurn wipes several disks after the users' work, with time for a repair in between. Other runs lose at most one
// disk, and so cannot show that a repair has restored less than was lost.
func (x *focusedDraft) sometimesLoseDisksInTurn() {
	const toRepair, toWipe = 90 * time.Second, 2 * time.Second
	if x.strategy != nil || x.hasPattern(silence) || !x.OneIn("disks in turn", 6) {
		return
	}
	x.RequireOnce(needs.LostDisk)
	x.then(func(s *spec.Scenario) {
		x.focus.Until = s.Duration
		for range x.Int("disks", 2, 3) {
			s.Duration += toRepair
			loser := s.Groups[x.Int("group", 0, len(s.Groups)-1)]
			if spec.Nodeless(&loser) {
				continue
			}
			when := fault.When{Begin: s.Duration - toWipe, End: s.Duration}
			downtime := fault.Restart{Least: 100 * time.Millisecond, Most: time.Second}
			s.Faults = append(s.Faults, spec.Fault{Spec: &fault.LostDiskSpec{Groups: []string{loser.Name}, When: when, Restart: downtime}})
		}
		s.Sample = s.Duration / 2
	})
}
