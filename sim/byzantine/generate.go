package byzantine

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
)

// Each strategy chooses its fields for a generated scenario, and declares what it needs. One that acts as a single member in any
// run needs no method.

// floodTime is long enough for all the rounds of a flood.
const floodTime = 16 * time.Second

// Generate implements needs.Generator.
func (*Amnesiac) Generate(r *needs.Run) {
	r.Require(needs.Beacons)
	r.Attackers.Seat = needs.Beacon
}

// Generate implements needs.Generator.
func (s *Laggard) Generate(r *needs.Run) {
	r.RequireWork("quorum")
	r.Attackers.Seat = needs.Beacon
	s.Invent = r.OneIn("invent", 2)
}

// Generate implements needs.Generator.
func (*Soothsayer) Generate(r *needs.Run) {
	r.Require(needs.Timekeepers, needs.ExpiringGrants)
	r.RequireWork("passes")
	r.Attackers.Seat = needs.Beacon
}

// Generate implements needs.Generator.
func (*Backdater) Generate(r *needs.Run) {
	r.Attackers.Role = needs.Pick(r, "role", "member", "admin")
	dismissAttackers(r)
}

// Generate implements needs.Generator.
func (*Usurper) Generate(r *needs.Run) {
	r.Require(needs.Delegation)
	r.Attackers.Role = "admin"
	dismissAttackers(r)
}

// Generate implements needs.Generator.
func (*Thief) Generate(r *needs.Run) {
	r.Require(needs.Sealed)
	dismissAttackers(r)
}

// Generate implements needs.Generator.
func (*Accomplice) Generate(r *needs.Run) {
	r.RequireWork("roles")
	r.Add(needs.Group{Name: "dismissed", Role: "member", Count: 1, Parts: []needs.Part{needs.Writers, needs.Dismissed}})
	r.Attackers.Role = "admin"
}

// Generate implements needs.Generator.
func (*Mutineer) Generate(r *needs.Run) {
	r.Require(needs.Delegation)
	r.Attackers.Role = "admin"
	r.Attackers.Count = 3
}

// Generate implements needs.Generator.
func (s *Misfit) Generate(r *needs.Run) {
	r.Attackers.Role = "admin"
	s.Gap = r.Time("gap", 50*time.Millisecond, 300*time.Millisecond)
	s.Frames = r.OneIn("frames", 2)
}

// Generate implements needs.Generator.
func (s *Trespasser) Generate(r *needs.Run) {
	r.Attackers.Role = needs.Pick(r, "role", "", "guest")
	s.Gap = time.Second
	s.Placement = r.OneIn("placement", 3)
	s.NoMajority = s.Placement && r.OneIn("no majority", 2)
	if s.NoMajority {
		r.Attackers.Count = 2
	}
}

// Generate implements needs.Generator.
func (*Overstayer) Generate(r *needs.Run) {
	r.Require(needs.ExpiringGrants)
	grantToAttackers(r)
}

// Generate implements needs.Generator.
func (s *Poacher) Generate(r *needs.Run) {
	r.Require(needs.Policies)
	grantToAttackers(r)
	r.Attackers.Count = 3 // one for each policy
	s.Deep = r.OneIn("deep", 3)
}

// Generate implements needs.Generator.
func (*Glutton) Generate(r *needs.Run) {
	r.Require(needs.Quota)
}

// Generate implements needs.Generator.
func (s *Equivocator) Generate(r *needs.Run) {
	r.Attackers.Role = needs.Pick(r, "role", "member", "admin")
	letAttackersWrite(r)
	s.Every = r.Int("every", 1, 2)
	s.Late = time.Duration(r.Int("late", 0, 3)) * time.Second
	s.Backwards = s.Late > 0 && r.OneIn("backwards", 2)
	if r.OneIn("identities", 5) {
		*s = Equivocator{Identities: true}
		r.Attackers.Role = "admin"
	}
}

// Generate implements needs.Generator.
func (*Twin) Generate(r *needs.Run) {
	r.Attackers.Count = 2
	letAttackersWrite(r)
}

// Generate implements needs.Generator.
func (s *Forger) Generate(r *needs.Run) {
	r.Attackers.Role = needs.Pick(r, "role", "", "member")
	s.Every = r.Int("every", 1, 4)
}

// Generate implements needs.Generator.
func (*Replayer) Generate(r *needs.Run) {
	if r.OneIn("two spaces", 2) {
		r.Require(needs.TwoSpaces)
	}
}

// Generate implements needs.Generator.
func (s *RuleBreaker) Generate(r *needs.Run) {
	s.App = needs.Pick(r, "application", "", "chat", "hub", "editor", "messenger", "goals", "learn", "subscription", "links")
	r.Attackers.Parts = []needs.Part{needs.Writers}
	r.Last(14 * time.Second)
	if s.App == "" {
		r.RequireWork("chat")
		return
	}
	r.RequireWork("apps")
	r.Apps = append(r.Apps, s.App)
}

// Generate implements needs.Generator.
func (s *Censor) Generate(r *needs.Run) {
	s.Of = needs.Pick(r, "censored", needs.Owners, needs.People)
	r.RequireWork("graph")
}

// Generate implements needs.Generator.
func (s *Sleeper) Generate(r *needs.Run) {
	s.At = r.Time("defection", 2*time.Second, r.Duration/2)
}

// Generate implements needs.Generator.
func (s *Squatter) Generate(r *needs.Run) {
	s.Future = r.OneIn("future", 3)
	s.Focus = r.Version >= 4
}

// Generate implements needs.Generator.
func (s *Sybil) Generate(r *needs.Run) {
	s.Of = needs.People
	r.Attackers.Role = ""
	r.Attackers.Count = ringSize(r)
}

// Generate implements needs.Generator.
func (s *Eclipser) Generate(r *needs.Run) {
	s.Of = needs.Owners
	r.Attackers.Role = ""
	r.Attackers.Count = ringSize(r)
}

// ringSize returns the number of hosts that attack others' views.
func ringSize(r *needs.Run) int {
	if r.Version >= 4 {
		return 7 // more than an active view holds
	}
	return 2
}

// Generate implements needs.Generator.
func (s *Withholder) Generate(r *needs.Run) {
	s.Bodies = r.OneIn("bodies", 4)
	if s.Bodies {
		serveVisitors(r)
	}
}

// Generate implements needs.Generator.
func (s *Boaster) Generate(r *needs.Run) {
	if r.Version >= 5 && r.OneIn("drips", 4) {
		s.Drip = true
		return
	}
	switch r.Int("variant", 0, 2) {
	case 1:
		s.Reconnect = true
	case 2:
		s.Trickle = true
		r.Require(needs.OldRelease, needs.EarlyRelease)
		r.Exclude(needs.Signaling)
	}
}

// Generate implements needs.Generator.
func (s *Hoarder) Generate(r *needs.Run) {
	s.Orphans = r.Int("orphans", 20, 300)
	switch r.Int("variant", 0, 3) {
	case 1:
		s.Bytes = 16 << 10
		if r.Version >= 4 { // over the 4 MiB that a node buffers for one peer
			s.Orphans, s.Bytes = 90, 60<<10
			r.Last(floodTime)
		}
	case 2:
		s.Refused = 200
	case 3:
		s.Pages = true
		serveVisitors(r)
	}
}

// Generate implements needs.Generator.
func (s *Flooder) Generate(r *needs.Run) {
	r.Require(needs.Bandwidth)
	if r.Version >= 4 {
		r.Last(floodTime)
	}
	switch r.Int("variant", 0, 7) {
	case 1:
		s.Requests = true
		if r.Version >= 3 && r.OneIn("beacons", 2) {
			r.Require(needs.Beacons)
		}
	case 2:
		s.Receipts = true
	case 3:
		s.Reconnect = true
	case 4:
		s.CatchUps = true
	case 5:
		s.Bursts = true
	case 6:
		s.Walks, s.Of = true, needs.People
	case 7:
		s.Signals, s.Of = true, needs.People
		r.Require(needs.Signaling)
	}
}

// Generate implements needs.Generator.
func (s *Fragmenter) Generate(r *needs.Run) {
	r.Exclude(needs.Signaling)
	s.Of = needs.People
	if r.Version >= 4 { // each leaves 2 MiB unfinished, and a node keeps 8 MiB
		s.Of = needs.Owners
		r.Attackers.Count = 5
		r.Last(floodTime)
	}
}

// Generate implements needs.Generator.
func (*Interceptor) Generate(r *needs.Run) {
	serveSignaling(r)
}

// Generate implements needs.Generator.
func (*Divider) Generate(r *needs.Run) {
	serveSignaling(r)
}

// Generate implements needs.Generator.
func (*Downgrader) Generate(r *needs.Run) {
	serveSignaling(r)
}

// Generate implements needs.Generator.
func (s *Poisoner) Generate(r *needs.Run) {
	r.Require(needs.Rollout, needs.PeerUpdates)
	r.Last(16 * time.Second)
	s.Manifests = r.OneIn("manifests", 2)
}

// Generate implements needs.Generator.
func (s *LyingWorker) Generate(r *needs.Run) {
	lendAttackers(r, "compute")
	s.Detached = r.OneIn("detached", 3)
}

// Generate takes one host, since a quorum of colluders rightly fails a run.
func (*Colluder) Generate(r *needs.Run) {
	lendAttackers(r, "compute")
}

// Generate has no liar to copy, since the two would rightly fail a run.
func (s *Copier) Generate(r *needs.Run) {
	lendAttackers(r, "compute")
	r.Exclude(needs.Sealed)      // it reads tasks from frames
	r.Require(needs.SlowDevices) // so that there is time to copy
	s.CommitReveal = r.OneIn("commit-reveal", 2)
	if s.CommitReveal {
		r.Require(needs.CommitReveal)
	} else {
		r.Exclude(needs.CommitReveal)
	}
}

// Generate implements needs.Generator.
func (*Meddler) Generate(r *needs.Run) {
	r.Exclude(needs.Sealed, needs.CommitReveal) // it reads plain tasks from frames
	r.RequireWork("compute")
}

// Generate implements needs.Generator.
func (s *Cheater) Generate(r *needs.Run) {
	lendAttackers(r, "tasks")
	s.After = r.Int("after", 0, 2)
	s.Rate = r.Maybe("rate", 4, 50, 90)
	s.Clique = r.OneIn("clique", 3)
	if s.Clique {
		r.Attackers.Count = 2
	}
	if r.Version >= 7 && r.OneIn("wrong products", 4) {
		s.Numbers = needs.Pick(r, "numbers", wrongElement, wrongOperand)
		r.Require(needs.TestedProducts)
		return
	}
	if s.Clique {
		r.Require(needs.LargeQuorum)
	}
	if r.Version >= 4 && r.OneIn("hostile numbers", 2) {
		s.Numbers, s.Tolerance = allNumbers, generatedTolerance
		r.Require(needs.Inexact)
	} else if r.Version >= 5 && r.OneIn("wrong index", 2) {
		s.Numbers = wrongIndex
		r.Require(needs.Inexact)
	}
}

// Generate implements needs.Generator.
func (*Staller) Generate(r *needs.Run) {
	lendAttackers(r, "tasks")
	if r.OneIn("long jobs", 2) {
		r.Require(needs.LongJobs)
	}
}

// Generate implements needs.Generator.
func (*FalseAccuser) Generate(r *needs.Run) {
	r.RequireWork("tasks")
	r.Require(needs.Referees, needs.DeviceJobs, needs.WillingWorkers)
	r.Exclude(needs.Sealed) // it reads results from frames
	r.Last(28 * time.Second)
	r.Attackers.Parts = []needs.Part{needs.Requesters}
}

// Generate implements needs.Generator.
func (s *Freeloader) Generate(r *needs.Run) {
	r.RequireWork("tasks")
	s.Flood = r.OneIn("flood", 3)
	if !s.Flood {
		r.Attackers.Role = "guest"
	}
}

// Weight implements needs.Weighted.
func (*Cheater) Weight() int { return 6 }

// Weight implements needs.Weighted.
func (*FalseAccuser) Weight() int { return 4 }

// Weight implements needs.Weighted.
func (*Staller) Weight() int { return 2 }

// Weight implements needs.Weighted.
func (*Poisoner) Weight() int { return 3 }

// Weight implements needs.Weighted.
func (*RuleBreaker) Weight() int { return 4 }

func dismissAttackers(r *needs.Run) {
	r.RequireWork("roles")
	r.Attackers.Parts = []needs.Part{needs.Dismissed}
}

func grantToAttackers(r *needs.Run) {
	r.RequireWork("passes")
	r.Attackers.Role = ""
	r.Attackers.Parts = []needs.Part{needs.Holders}
}

func letAttackersWrite(r *needs.Run) {
	r.RequireWork("graph")
	r.Attackers.Parts = []needs.Part{needs.Writers}
}

// lendAttackers makes them workers of a kind of workload.
func lendAttackers(r *needs.Run, kind string) {
	r.RequireWork(kind)
	r.Require(needs.WillingWorkers)
	r.Attackers.Parts = []needs.Part{needs.Workers}
}

func serveSignaling(r *needs.Run) {
	r.Require(needs.Signaling)
	r.Attackers.Seat = needs.Service
}

// serveVisitors lets hosts of another space fetch from the attackers. With beacons they would ask only those.
func serveVisitors(r *needs.Run) {
	r.RequireWork("across")
	if r.Version >= 3 {
		r.Exclude(needs.Beacons)
	}
}
