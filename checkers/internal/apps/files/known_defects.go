package files

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// defectOfDurability returns the known defect that explains why a request was never reported as durable, or nil.
func (e *ending) defectOfDurability(r *model.Request) *truth.KnownGap {
	if r.Kind != "ingest_file" || r.Signed == nil || r.Signed.IsAlwaysValid() {
		return nil
	}
	return truth.GapIn(e.History.Truth.Host(r.Host), r.Life, truth.EndlessImports)
}

// defectOfRetention returns the known defect by which one of some hosts has dropped or withheld content in the trash, or nil.
func (e *ending) defectOfRetention(u *upload, hosts ...sim.HostID) *truth.KnownGap {
	return cmp.Or(e.defectOfEviction(u, hosts...), e.History.Truth.GapAmong(hosts, e.end.View, truth.DropsTrashedFiles))
}

// defectOfEviction returns the known defect by which one of some hosts has dropped content that the trash offers, for room or by its
// own clock, or nil.
func (e *ending) defectOfEviction(u *upload, hosts ...sim.HostID) *truth.KnownGap {
	t := e.History.Truth
	hadCause := func(h sim.HostID) bool {
		return e.total > e.quota() || !t.Works(h, truth.DiskSpace, 0, e.end.At) || e.keptUntil(u) <= e.end.At || t.HasClockFaults()
	}
	if !slices.ContainsFunc(hosts, hadCause) {
		return nil
	}
	return t.GapAmong(hosts, e.end.View, truth.EvictsTrashedFiles)
}

// defectOfRewrite returns the known defect by which a host has not published restored content again, or nil.
func (e *ending) defectOfRewrite(u *upload) *truth.KnownGap {
	return e.History.Truth.GapAmong([]sim.HostID{u.Host}, e.end.View, truth.LosesRestoredFiles)
}

// defectOfRelease returns the known defect that explains why a host has kept deleted content, or nil.
func (e *ending) defectOfRelease(h sim.HostID, u *upload, deletion *model.Operation) *truth.KnownGap {
	var beacons []sim.HostID
	for _, p := range e.History.PlacementsInForce(h, u.Space) {
		beacons = append(beacons, p.Beacons...)
	}
	switch {
	case u.op.Sealed == nil:
	case e.isByHeir(u, deletion):
		return e.History.Truth.GapAmong([]sim.HostID{h, deletion.Host}, e.end.View, truth.KeepsDeletedRooms)
	case e.History.Truth.Host(h).Beacon && !slices.Contains(beacons, h):
		return e.History.Truth.GapAmong(beacons, e.end.View, truth.SkipsFormerBeacons)
	}
	return nil
}
