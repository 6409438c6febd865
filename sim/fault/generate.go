package fault

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Each kind chooses its fields for a generated scenario, and declares what it needs. Its Who, When and Restart are chosen
// already. A kind that needs nothing else needs no method.

// Generate implements needs.Generator.
func (s *OneWaySpec) Generate(r *needs.Run) {
	s.Inward = r.OneIn("inward", 2)
}

// Generate implements needs.Generator.
func (s *PartialSpec) Generate(r *needs.Run) {
	s.Who = Who{Share: r.Percent("share", 15, 35)} // a whole group could leave no bridge
	s.Other = r.Percent("other", 40, 60)
}

// Generate implements needs.Generator.
func (s *LossySpec) Generate(r *needs.Run) {
	s.Loss = r.Percent("loss", 20, 70)
}

// Generate implements needs.Generator.
func (s *SlowSpec) Generate(r *needs.Run) {
	s.Factor = float64(r.Int("factor", 1, 6))
	s.Extra = r.Time("extra", 20*time.Millisecond, 400*time.Millisecond)
	s.Bandwidth = needs.Pick(r, "rate", 0, 0, 256e3, 2e6)
}

// Generate implements needs.Generator.
func (s *HoldSpec) Generate(r *needs.Run) {
	s.End = min(r.Duration, max(s.End, s.Begin+3*time.Second))
	s.Begin = min(s.Begin, s.End-3*time.Second)
}

// Generate takes a long period, since few packets use unreliable channels.
func (s *DuplicateSpec) Generate(r *needs.Run) {
	s.When = longPeriod(r)
	s.Dup = r.Percent("duplicates", 50, 100)
}

// Generate implements needs.Generator.
func (s *ReorderSpec) Generate(r *needs.Run) {
	s.When = longPeriod(r)
	s.Reorder = r.Percent("reordered", 30, 70)
	s.Hold = r.TimeOr(0, "hold", 20*time.Millisecond, time.Second)
}

// Generate implements needs.Generator.
func (s *CorruptSpec) Generate(r *needs.Run) {
	s.When = longPeriod(r)
	s.Corrupt = r.Percent("corrupt", 10, 30)
}

// Generate implements needs.Generator.
func (s *TabCrashSpec) Generate(r *needs.Run) {
	s.When, s.Times = crashTimes(r, s.When, s.Restart)
}

// Generate implements needs.Generator.
func (s *PowerLossSpec) Generate(r *needs.Run) {
	s.When, s.Times = crashTimes(r, s.When, s.Restart)
}

// Generate implements needs.Generator.
func (s *TornStepSpec) Generate(r *needs.Run) {
	s.When = longPeriod(r)
}

// Generate wipes one disk in a run, since more could exceed what durability tolerates.
func (s *LostDiskSpec) Generate(r *needs.Run) {
	r.RequireOnce(needs.LostDisk)
	s.When = laterHalf(r)
}

// Generate implements needs.Generator.
func (s *FullDiskSpec) Generate(r *needs.Run) {
	s.When = longPeriod(r)
	if r.Version < 3 {
		s.Who = Who{Groups: []string{needs.Pick(r, "full", needs.Owners, needs.People)}}
	} else if s.Share != 0 { // random hosts may store nothing
		s.Who = Who{Groups: r.Hosts(needs.AnyGroup)}
	}
	if r.Version < 3 || s.Groups[0] == string(needs.AnyGroup) {
		s.Begin = max(s.Begin, r.Duration/4) // after the first grants, consents and tasks
	}
	s.Room = max(0, r.Int("room", -3000, 1000))
	s.Reported = r.OneIn("reported", 2)
	if r.OneIn("reclaim", 3) {
		s.Reclaim = r.Time("reclaim", time.Second, 8*time.Second)
	}
}

// Generate begins once there are records.
func (s *BadDiskSpec) Generate(r *needs.Run) {
	s.When = laterHalf(r)
	s.Records = r.Percent("records", 20, 60)
	if r.Has(needs.Rollout) && r.OneIn("releases", 2) {
		s.Who = Who{Groups: []string{needs.Deployed}}
		s.Prefix = step.UpdateArtefactKey
		s.Records = 1
	}
	s.Are = needs.Pick(r, "damage", "", "torn", "vanished")
}

// Generate implements needs.Generator.
func (s *NewerDiskSpec) Generate(r *needs.Run) {
	if r.Version >= 3 && r.OneIn("any group", 2) {
		s.Who = Who{Groups: r.Hosts(needs.AnyGroup)}
	} else {
		s.Who = Who{Groups: r.Add(needs.Group{Name: "recalled", Role: "member", Count: 1, Parts: []needs.Part{needs.Writers}})}
	}
	s.When = laterHalf(r)
}

// Generate implements needs.Generator.
func (s *ClockSkewSpec) Generate(r *needs.Run) {
	s.Most = needs.Pick(r, "skew", 0, time.Second, time.Minute, 24*time.Hour)
}

// Generate implements needs.Generator.
func (s *ClockJumpSpec) Generate(r *needs.Run) {
	s.Most = needs.Pick(r, "jump", time.Second, 5*time.Minute, 24*time.Hour)
	s.Back = 0.5
	if r.Version >= 5 {
		s.Back = r.Percent("backwards", 10, 100)
	}
}

// Generate implements needs.Generator.
func (s *HiddenTabSpec) Generate(r *needs.Run) {
	s.When = longPeriod(r)
	s.Absence = absenceIn(s.When)
}

// Generate sometimes freezes tabs for so long that they lose their connections.
func (s *FrozenTabSpec) Generate(r *needs.Run) {
	if r.OneIn("long freeze", 4) {
		r.Last(40 * time.Second)
		s.When = When{Begin: 4 * time.Second, End: r.Duration}
	}
	s.Absence = absenceIn(s.When)
}

// Generate implements needs.Generator.
func (s *ClosedTabSpec) Generate(r *needs.Run) {
	s.When = longPeriod(r)
	s.Scale = max(time.Second, (s.End-s.Begin)/8)
}

// Generate implements needs.Generator.
func (s *RebindSpec) Generate(r *needs.Run) {
	r.Require(needs.Signaling)
	s.Who = Who{Groups: []string{needs.Owners, needs.People}}
	if r.Version >= 3 {
		s.Who = Who{Share: r.Percent("share", 60, 100)}
	}
	r.Last(sim.Undetected + 8*time.Second)
	s.When = When{Begin: 3 * time.Second, End: r.Duration}
}

// Generate implements needs.Generator.
func (s *GPULossSpec) Generate(r *needs.Run) {
	s.Who, s.When = unluckyWorker(r)
	s.Begin = r.Time("begin", 3*time.Second, 6*time.Second)
	if r.Version >= 3 && r.Has(needs.Inference) { // those workers may never get a sound model
		s.Groups = append(s.Groups, needs.People)
	}
}

// Generate implements needs.Generator.
func (s *PoisonedModelSpec) Generate(r *needs.Run) {
	r.Require(needs.Inference)
	s.Who, s.When = unluckyWorker(r)
}

// Generate implements needs.Generator.
func (s *BadHostingSpec) Generate(r *needs.Run) {
	r.Require(needs.Rollout)
	r.Last(16 * time.Second)
	s.Who = Who{Groups: []string{needs.Deployed}}
	s.When = When{End: r.Time("end", 6*time.Second, r.Duration)}
	s.Serves = needs.Pick(r, "serves", ServesNothing, ServesPoisonedArtefact, ServesStaleManifest, ServesWrongKey, ServesForgedRotation,
		ServesRetiredKey, ServesHijackedRotation)
	if s.Serves == ServesRetiredKey || s.Serves == ServesHijackedRotation {
		r.Require(needs.RotatedKey)
		s.Begin = r.TimeOr(2*time.Second, "begin", 0, s.End-2*time.Second)
	}
}

// Generate implements needs.Generator.
func (s *LateTabSpec) Generate(r *needs.Run) {
	if r.Version >= 3 && r.OneIn("any hosts", 2) {
		s.When = When{Begin: s.Begin / 2, End: s.End / 2} // the workloads may depend on them
		return
	}
	s.Who = Who{Groups: r.Add(needs.Group{Name: "latecomers", Role: "member", Count: 1, Parts: []needs.Part{needs.Writers}})}
}

// Weight implements needs.Weighted.
func (*PowerLossSpec) Weight() int { return 3 }

// Weight implements needs.Weighted.
func (*BadDiskSpec) Weight() int { return 2 }

// Weight implements needs.Weighted.
func (*BadHostingSpec) Weight() int { return 2 }

// unluckyWorker returns some more workers, and a period in which most tasks arrive.
func unluckyWorker(r *needs.Run) (Who, When) {
	r.RequireWork("tasks")
	r.Require(needs.DeviceJobs, needs.WillingWorkers)
	r.Last(16 * time.Second)
	count := 2
	if r.Version >= 3 { // two often get no job
		count = 4
	}
	group := r.Add(needs.Group{Name: "unlucky", Role: "member", Count: count, Parts: []needs.Part{needs.Workers}})
	return Who{Groups: group}, When{End: r.Duration - r.Time("end", time.Second, 4*time.Second)}
}

// longPeriod returns a period of at least half of the run, for a fault that seldom finds something to act on.
func longPeriod(r *needs.Run) When {
	begin := r.Time("begin", 0, r.Duration/3)
	return When{Begin: begin, End: r.Time("end", begin+r.Duration/2, r.Duration)}
}

// laterHalf returns a period of at least three seconds that begins after the first writes.
func laterHalf(r *needs.Run) When {
	begin := r.Time("begin", r.Duration*2/5, r.Duration-3*time.Second)
	return When{Begin: begin, End: r.Time("end", begin+3*time.Second, r.Duration)}
}

// crashTimes returns a number of restarts that fit in a period, or sometimes one that an event triggers.
func crashTimes(r *needs.Run, when When, restart Restart) (_ When, times int) {
	if !r.OneIn("triggered", 3) {
		return when, r.Int("times", 1, min(3, max(1, int((when.End-when.Begin)/(2*restart.Most)))))
	}
	when = longPeriod(r)
	when.Trigger = &Trigger{After: needs.Pick(r, "event", "commit", "committed", "send"), Nth: r.Int("nth", 1, 6)}
	if r.Version >= 5 && r.OneIn("before a packet", 3) {
		when.Trigger = &Trigger{Before: "send", Nth: r.Int("nth", 1, 12)}
	}
	return when, 1
}

// absenceIn returns an absence for most of a period.
func absenceIn(when When) Absence { return Absence{Least: (when.End - when.Begin) * 9 / 10} }
