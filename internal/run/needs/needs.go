// Package needs is the vocabulary in which a kind of workload, fault or Byzantine strategy tells the generator of random
// scenarios what it needs. The generator, scenarios/internal/generate, supplies that and names no kind.
package needs

import (
	"slices"
	"time"
)

// Dice is a source of choices.
type Dice interface {
	Int(what string, least, most int) int // both bounds are included
}

// Generator is a spec that chooses its own fields, and declares what it needs. It is called on a spec whose common fields,
// such as the hosts and the period of a fault, are chosen already.
type Generator interface{ Generate(r *Run) }

// Weighted is a kind that reaches more of the node than most, and should be chosen more often.
type Weighted interface {
	Weight() int // relative to 1, which other kinds have
}

// Feature is something that a run may have.
type Feature string

// The features that the generator supplies.
const (
	Sealed       Feature = "sealed space"
	Delegation   Feature = "admins appoint admins"
	Quota        Feature = "quota"
	TwoSpaces    Feature = "two spaces"
	Remote       Feature = "remote spaces"
	Beacons      Feature = "beacons"
	Spares       Feature = "spare beacons" // a beacon fails for long, and an owner replaces it
	Keepers      Feature = "keepers"       // of the priority subgraph; needs Remote
	Timekeepers  Feature = "timekeepers"
	Signaling    Feature = "signaling"
	Bandwidth    Feature = "finite bandwidth"
	Fused        Feature = "devices that round differently"
	SlowDevices  Feature = "slow devices"
	PeerUpdates  Feature = "updates from peers" // the static host of the rollout serves no usable release at first
	OldRelease   Feature = "old release"
	EarlyRelease Feature = "release 2" // the old hosts run it for good; needs OldRelease
	Rollout      Feature = "rollout"
	Restored     Feature = "restored disk" // the group Restorers loses its disk in mid-run
	RotatedKey   Feature = "rotated signing key"
)

// The features that one kind asks of another.
const (
	ExpiringGrants Feature = "grants that expire"
	Policies       Feature = "grants with policies"
	CommitReveal   Feature = "commit-reveal"
	Referees       Feature = "tasks that validators check"
	LongJobs       Feature = "jobs of many steps"
	Inference      Feature = "inference jobs"
	NewestCharter  Feature = "newest charter from the start"
	LostDisk       Feature = "lost disk"
	LargeQuorum    Feature = "quorums of three"
	TestedProducts Feature = "products under Freivalds' test"
	DeviceJobs     Feature = "jobs that run on a device"
	WillingWorkers Feature = "workers that always take jobs"
)

// Part is a set of groups that do the same. Its name can stand in any list of groups.
type Part string

// The parts.
const (
	Writers    Part = "@writers"    // their users write, with any release and whether or not they may
	Workers    Part = "@workers"    // they lend their devices
	Requesters Part = "@requesters" // they submit tasks
	Holders    Part = "@holders"    // they get scoped grants
	Dismissed  Part = "@dismissed"  // owners revoke their roles
	AnyGroup   Part = "@any"        // for a fault: a group that is chosen once all are known
)

// The groups that every run has, and those that come with Beacons, Rollout and Restored. Owners and people have devices,
// and run a release that has what their workloads need.
const (
	Owners      = "owners"
	People      = "people"
	BeaconGroup = "beacons"
	Deployed    = "deployed"
	Restorers   = "restorers"
)

// Seat is what the hosts of a group are.
type Seat int

// The seats.
const (
	Peer    Seat = iota
	Beacon       // in the placement of the space, and a timekeeper if there are any
	Spare        // a beacon outside the placement
	Service      // of signaling
	Visitor      // a peer that replicates only a space of its own; needs Remote
)

// Group is a set of hosts that a kind needs.
type Group struct {
	Name  string
	Role  string
	Count int
	Seat  Seat
	Parts []Part
}

// Run collects what the kinds of one run need.
type Run struct {
	Dice
	Version  int   // of the generator; a kind must keep its choices for the released ones
	Release  uint8 // the newest node release of the run
	Duration time.Duration
	People   int      // the least number of hosts in that group
	Groups   []Group  // further honest hosts
	Work     []string // the kinds of workloads that must run
	Apps     []string // the applications in which users must work

	// Attackers describes the Byzantine hosts. A strategy changes it; at first it is one member.
	Attackers *Group

	Features, Excluded []Feature
}

// Clone returns a copy that shares only the dice.
func (r *Run) Clone() *Run {
	c := *r
	c.Groups = slices.Clone(r.Groups)
	c.Work = slices.Clone(r.Work)
	c.Apps = slices.Clone(r.Apps)
	c.Features = slices.Clone(r.Features)
	c.Excluded = slices.Clone(r.Excluded)
	if r.Attackers != nil {
		c.Attackers = new(*r.Attackers)
	}
	return &c
}

// Require says that the run must have some features.
func (r *Run) Require(features ...Feature) { r.Features = addNew(r.Features, features) }

// Exclude says that the run must lack some features.
func (r *Run) Exclude(features ...Feature) { r.Excluded = addNew(r.Excluded, features) }

// RequireOnce is Require for a feature that only one kind of a run may bring.
func (r *Run) RequireOnce(feature Feature) {
	if r.Has(feature) {
		r.Exclude(feature)
	}
	r.Require(feature)
}

// Has reports whether a feature is required so far.
func (r *Run) Has(feature Feature) bool { return slices.Contains(r.Features, feature) }

// Conflicts reports whether a feature is both required and excluded.
func (r *Run) Conflicts() bool { return slices.ContainsFunc(r.Excluded, r.Has) }

// RequireWork says that the run must have some kinds of workloads.
func (r *Run) RequireWork(kinds ...string) { r.Work = addNew(r.Work, kinds) }

// Last says that the run must last for at least some time.
func (r *Run) Last(least time.Duration) { r.Duration = max(r.Duration, least) }

// Add adds a group, unless there is one of its name, and returns that name as a list of groups.
func (r *Run) Add(g Group) []string {
	if !slices.ContainsFunc(r.Groups, func(other Group) bool { return other.Name == g.Name }) {
		r.Groups = append(r.Groups, g)
	}
	return []string{g.Name}
}

// Hosts returns a part as a list of groups. Writers, Workers and Requesters are never empty.
func (r *Run) Hosts(part Part) []string {
	if part == Workers {
		r.People = max(r.People, 3)
	}
	return []string{string(part)}
}

// Plays reports whether a group that was added so far has a part.
func (r *Run) Plays(part Part) bool {
	return r.AttackersPlay(part) || slices.ContainsFunc(r.Groups, func(g Group) bool { return slices.Contains(g.Parts, part) })
}

// AttackersPlay reports whether the Byzantine hosts have a part.
func (r *Run) AttackersPlay(part Part) bool {
	return r.Attackers != nil && slices.Contains(r.Attackers.Parts, part)
}

// OneIn is true once in n times.
func (r *Run) OneIn(what string, n int) bool { return r.Int(what, 1, n) == n }

// Percent returns a fraction, given its bounds in percent.
func (r *Run) Percent(what string, least, most int) float64 {
	return float64(r.Int(what, least, most)) / 100
}

// Maybe is Percent once in n times, and otherwise 0.
func (r *Run) Maybe(what string, n, least, most int) float64 {
	if !r.OneIn(what, n) {
		return 0
	}
	return r.Percent(what, least, most)
}

// Time returns a whole number of milliseconds.
func (r *Run) Time(what string, least, most time.Duration) time.Duration {
	return time.Duration(r.Int(what, int(least.Milliseconds()), int(most.Milliseconds()))) * time.Millisecond
}

// TimeOr is Time from version 5 of the generator on. Earlier versions have a fixed time.
func (r *Run) TimeOr(fixed time.Duration, what string, least, most time.Duration) time.Duration {
	if r.Version < 5 {
		return fixed
	}
	return r.Time(what, least, most)
}

// Pick returns one of some values.
func Pick[T any](d Dice, what string, values ...T) T { return values[d.Int(what, 0, len(values)-1)] }

// Some returns from one to n distinct values.
func Some[T comparable](d Dice, what string, n int, values ...T) (some []T) {
	for range d.Int(what, 1, n) {
		some = addNew(some, []T{Pick(d, what, values...)})
	}
	return some
}

func addNew[T comparable](list, more []T) []T {
	for _, x := range more {
		if !slices.Contains(list, x) {
			list = append(list, x)
		}
	}
	return list
}
