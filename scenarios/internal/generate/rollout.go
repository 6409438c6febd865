package generate

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// supplyRollout adds hosts with launchers, and a developer who publishes the newest release and may think again.
func (x *draft) supplyRollout(s *spec.Scenario) {
	g := x.group(needs.Group{Name: needs.Deployed, Role: x.roleOfOldHosts(), Count: 3, Parts: []needs.Part{needs.Writers}})
	g.Kernel = uint8(x.Int("deployed release", wire.V3, x.newestDeployed()))
	s.Groups = append(s.Groups, g)
	s.Rollout = &spec.Rollout{Groups: []string{g.Name}, Check: x.TimeOr(time.Second, "check", 500*time.Millisecond, 2*time.Second)}
	if x.OneIn("short expiry", 3) {
		s.Rollout.Expiry = x.Time("expiry", 4*time.Second, 8*time.Second)
	}
	x.publishRotations(s)
	x.publishRelease(s.Rollout, g.Kernel)
	slices.SortStableFunc(s.Rollout.Publish, func(a, b spec.Publication) int { return cmp.Compare(a.At, b.At) })
	if x.Has(needs.PeerUpdates) {
		x.serveFalsely(s, fault.When{End: x.Duration * 3 / 4}, fault.ServesPoisonedArtefact)
	}
	x.restart(s, g.Name, x.firstUpdate(), x.Int("restarts", 1, 3))
	s.Rollout.OfflineKey = x.OneIn("offline key", 2)
	if x.Version >= 5 && x.OneIn("other size", 3) {
		s.Rollout.Size = x.Int("size", 1, 200) << 10
	}
}

// newestDeployed returns the newest release with which launchers are installed.
func (x *draft) newestDeployed() int {
	if x.Version < 5 {
		return wire.V4
	}
	return int(nodeRelease(x.Version)) - 1
}

// publishRotations replaces the signing key in some runs. From version 5 on, that is mostly because it was stolen.
func (x *draft) publishRotations(s *spec.Scenario) {
	oneIn := 4
	if x.Version >= 5 {
		oneIn = 2
	}
	if !x.Has(needs.RotatedKey) && !x.OneIn("rotation", oneIn) {
		return
	}
	const latest = 5 * time.Second // before a fault of the static host ends
	at := x.TimeOr(time.Second, "rotation", 500*time.Millisecond, latest)
	s.Rollout.Publish = append(s.Rollout.Publish, spec.Publication{At: at, RotateKey: true})
	if x.Version < 5 {
		return
	}
	if x.OneIn("second rotation", 4) {
		s.Rollout.Publish = append(s.Rollout.Publish, spec.Publication{At: x.Time("rotation", at, x.Duration-2*time.Second), RotateKey: true})
	}
	hostFails := x.Has(needs.PeerUpdates) || slices.ContainsFunc(x.faults, func(f fault.Spec) bool { return f.Kind() == "bad-hosting" })
	if hostFails || x.OneIn("no thief", 4) {
		return
	}
	begin := x.Time("thief", max(0, at-3*time.Second), at+time.Second)
	end := max(begin, at) + x.Time("length of the theft", 2*time.Second, 6*time.Second)
	x.serveFalsely(s, fault.When{Begin: begin, End: end}, needs.Pick(x, "serves", fault.ServesRetiredKey, fault.ServesHijackedRotation))
}

// publishRelease begins the rollout of the newest release, and may change it later.
func (x *draft) publishRelease(r *spec.Rollout, deployed uint8) {
	newest := strconv.Itoa(int(nodeRelease(x.Version)))
	publish := func(p spec.Publication) { r.Publish = append(r.Publish, p) }
	percent := needs.Pick(x, "cohort", 50, 100, 100)
	earliest, latest := 2*time.Second, 3*time.Second
	if x.Version >= 5 && !x.Has(needs.PeerUpdates) {
		earliest, latest = 500*time.Millisecond, x.Duration/2
	}
	first := x.Time("release", earliest, latest)
	publish(spec.Publication{At: first, Release: newest, Percent: percent})
	earliest = 4 * time.Second
	if x.Version >= 5 {
		earliest = first + 100*time.Millisecond
	}
	later := x.Time("second publication", earliest, x.Duration-2*time.Second)
	if x.Version >= 3 && x.Has(needs.PeerUpdates) { // after the launchers have turned to their peers
		later = max(later, x.Duration/2)
	}
	switch x.Int("second thoughts", -1, 6) {
	case 1:
		publish(spec.Publication{At: later, Halt: true})
	case 2, 6:
		publish(spec.Publication{At: later, Rollback: strconv.Itoa(int(deployed))})
	case 3:
		publish(spec.Publication{At: later, Withdraw: newest})
	case 4:
		publish(spec.Publication{At: later, Minimum: nodeRelease(x.Version), Grace: x.Time("grace", time.Second, 6*time.Second)})
	case 5:
		publish(spec.Publication{At: later, Percent: 100})
	}
}

// serveFalsely adds a fault of the static host.
func (x *draft) serveFalsely(s *spec.Scenario, when fault.When, serves string) {
	s.Faults = append(s.Faults, spec.Fault{Spec: &fault.BadHostingSpec{Who: fault.Who{Groups: s.Rollout.Groups}, When: when, Serves: serves}})
}
