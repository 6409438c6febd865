package generate

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// trashedFilesTheme has users delete and restore their files while room is short, or while they are away at the end of the retention.
func trashedFilesTheme() theme {
	return theme{name: "trashed-files", since: 7, add: (*focusedDraft).trashedFiles}
}

func (x *focusedDraft) trashedFiles() {
	inApplication("own-files")(x)
	x.focus.Operations += 8
	switch needs.Pick(x, "threat", "allowance", "full disks", "absence", "absence") {
	case "allowance":
		x.sometimes(needs.Beacons, 2)
		x.then(func(s *spec.Scenario) { s.Node.Limits.ContentPerUser = x.Int("files of a user", 1, 3) << 14 })
	case "full disks":
		x.sometimes(needs.Beacons, 2)
		x.then(x.supplyLateFullDisks)
	case "absence":
		x.Require(needs.Beacons)
		x.Last(48 * time.Second)
		x.then(x.supplyAbsenceBeyondRetention)
	}
}

// supplyLateFullDisks leaves the users' disks little room, once they have files.
func (x *focusedDraft) supplyLateFullDisks(s *spec.Scenario) {
	s.Faults = append(s.Faults, spec.Fault{Spec: &fault.FullDiskSpec{
		Who: fault.Who{Groups: x.focus.Groups}, When: fault.When{Begin: x.Time("begin", s.Duration/3, s.Duration*2/3), End: s.Duration},
		Room: x.Int("room", 1_000, 12_000), Reported: !x.OneIn("hidden quota", 3),
	}})
}

// supplyAbsenceBeyondRetention takes the users offline until the beacons have erased what they had deleted before.
func (x *focusedDraft) supplyAbsenceBeyondRetention(s *spec.Scenario) {
	const retention = 15 * time.Second
	s.Charters[0].Retention = retention
	begin := s.Duration - retention - x.Time("margin", 7*time.Second, 12*time.Second)
	s.Faults = append(s.Faults, spec.Fault{Spec: &fault.OfflineSpec{
		Who: fault.Who{Groups: x.focus.Groups}, When: fault.When{Begin: begin, End: s.Duration},
	}})
}

// ingestion has users import files. In some runs they also delete and restore the documents, and are away at the end of the retention.
func (x *focusedDraft) ingestion() {
	inApplication("ingestion")(x)
	if !x.OneIn("absence", 3) {
		return
	}
	x.workOn("trash", "trash", "trash")
	x.focus.Operations += 24
	x.Require(needs.Beacons)
	x.Last(48 * time.Second)
	x.then(x.supplyAbsenceBeyondRetention)
}
