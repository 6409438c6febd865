package generate

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// setting is a feature that some runs have although no kind needs it.
type setting struct {
	feature needs.Feature
	oneIn   int
}

func settings() []setting {
	return []setting{
		{needs.Sealed, 4}, {needs.Delegation, 6}, {needs.Quota, 25}, {needs.TwoSpaces, 10}, {needs.Beacons, 8}, {needs.Spares, 30},
		{needs.Signaling, 12}, {needs.Bandwidth, 6}, {needs.Fused, 8}, {needs.OldRelease, 5}, {needs.Rollout, 9},
	}
}

// signalingTime is the least duration of a run with signaling, whose first links take seconds.
const signalingTime = 22 * time.Second

const oldGroup = "old"

// oldHosts describes the hosts that begin or end with an old release.
type oldHosts struct {
	kernel uint8
	build  string // real code of that release, or ""
}

func (x *draft) addSetting(feature needs.Feature) {
	x.Require(feature)
	switch feature {
	case needs.Spares:
		x.Require(needs.Beacons)
		x.Last(30 * time.Second)
	case needs.Signaling:
		x.Last(signalingTime)
	case needs.Rollout:
		x.Last(14 * time.Second)
	case needs.OldRelease:
		x.chooseOldRelease()
	}
}

func (x *draft) chooseOldRelease() {
	x.old = needs.Pick(x, "release", oldReleases(x.Version)...)
	if x.old.kernel < wire.V3 {
		x.Exclude(needs.Signaling)
	}
	if x.old.kernel < wire.V2 {
		x.Exclude(needs.Sealed)
	}
}

// The names of the spaces.
const mainSpace, secondSpace = "project", "lobby"

func (x *draft) network() spec.Network {
	n := spec.Network{Kind: needs.Pick(x, "network", "regions", "fixed", "lognormal")}
	n.Jitter = x.Percent("jitter", 0, 40)
	n.Loss = x.Percent("loss", 0, 2)
	n.Bandwidth = x.Has(needs.Bandwidth)
	if n.Bandwidth || x.Has(needs.Signaling) { // over the slowest lognormal links, a relayed connection always times out
		n.Kind = "regions"
	}
	n.Congestion = n.Kind != "lognormal" // over its round trips of seconds, slow start cannot carry the usual workloads in time
	if n.Congestion && x.Version >= 3 {
		n.Transport = spec.WebRTC
	}
	if n.Congestion && x.Version >= 4 {
		n.TabTimeout = spec.BrowserTimeout
	}
	if n.Congestion && x.Version >= 7 {
		n.Unreliable = spec.SharedWindow
	}
	if n.Kind == "fixed" {
		n.Latency = x.Time("latency", time.Millisecond, 200*time.Millisecond)
	}
	return n
}

// node returns the settings of the nodes. Most runs keep each default.
func (x *draft) node() (n spec.Node) {
	n.Kernel = nodeRelease(x.Version)
	n.Strategy = needs.Pick(x, "broadcast", "", "", "", "", "flood", "gossipsub")
	n.Page = needs.Pick(x, "page", 0, 0, 16)
	n.Fanout = needs.Pick(x, "fanout", 0, 0, 0, 2)
	if x.OneIn("dead contacts", 10) && !x.Has(needs.Signaling) {
		n.Gone = x.Int("gone", 1, 2)
	}
	if len(x.changingGroups()) > 0 && x.OneIn("short rollback window", 2) {
		n.RollbackWindow = x.Time("rollback window", 100*time.Millisecond, 3*time.Second)
	}
	if x.Has(needs.Remote) {
		n.Shelf = needs.Pick(x, "shelf", 24<<10, 1<<20)
	}
	return n
}

func (x *draft) supplyCharters(s *spec.Scenario) {
	c := spec.Charter{Delegation: x.Has(needs.Delegation)}
	if c.Delegation {
		c.Resolver = needs.Pick(x, "resolver", spec.Resolvers()...)
	}
	if x.Has(needs.Sealed) {
		c.Sealed = needs.Pick(x, "secrecy", spec.Secrecies()[1:]...)
	}
	if x.Has(needs.Quota) {
		c.Quota = uint64(x.Int("quota", 4, 16)) << 10
		if x.Version >= 3 && x.hasJobs() {
			c.Quota *= 3 // or it is often used up before the first job is done
		}
	}
	if x.Has(needs.Timekeepers) {
		c.Timekeepers = x.beaconGroups()
	}
	for _, space := range s.Spaces {
		c.Space = space
		s.Charters = append(s.Charters, c)
	}
}

func (x *draft) supplySignaling(s *spec.Scenario) {
	s.Network.NAT = netsim.NATShares{FullCone: 0.2, Restricted: 0.2, PortRestricted: 0.3, Symmetric: 0.2, UDPBlocked: 0.1}
	if x.Version >= 5 {
		s.Network.NAT = needs.Pick(x, "NATs", s.Network.NAT, s.Network.NAT,
			netsim.NATShares{FullCone: 0.5, Restricted: 0.5},
			netsim.NATShares{PortRestricted: 0.4, Symmetric: 0.4, UDPBlocked: 0.2},
		)
	}
	s.Node.Strangers = x.OneIn("strangers", 4)
	s.Groups = append(s.Groups, spec.Group{Name: "signaling", Count: 1, Signaling: true}, spec.Group{Name: "relays", Count: 1, Relay: &sim.Relay{}})
}

// restart reloads the tabs of a group, between a time and the end.
func (x *draft) restart(s *spec.Scenario, group string, from time.Duration, times int) {
	s.Faults = append(s.Faults, spec.Fault{Spec: &fault.TabCrashSpec{
		Who: fault.Who{Groups: []string{group}}, When: fault.When{Begin: from, End: x.Duration}, Times: times,
		Restart: fault.Restart{Least: 50 * time.Millisecond, Most: 400 * time.Millisecond},
	}})
}

// supplyRestored wipes the disk of the restorers while they are cut off, so that only a file can bring their space back.
func (x *draft) supplyRestored(s *spec.Scenario) {
	group := []string{needs.Restorers}
	at := x.TimeOr(x.Duration*3/5, "loss", x.Duration*2/5, x.Duration-5*time.Second)
	s.Faults = append(s.Faults,
		spec.Fault{Spec: &fault.OfflineSpec{Who: fault.Who{Groups: group}, When: fault.When{Begin: at, End: x.Duration}}},
		spec.Fault{Spec: &fault.LostDiskSpec{
			Groups: group, When: fault.When{Begin: at, End: at + time.Second}, Restart: fault.Restart{Least: 100 * time.Millisecond},
		}},
		spec.Fault{Spec: &fault.TabCrashSpec{ // the file may be cut short, so there are further attempts
			Who: fault.Who{Groups: group}, When: fault.When{Begin: at + 2*time.Second, End: x.Duration - time.Second}, Times: 2,
			Restart: fault.Restart{Least: 100 * time.Millisecond},
		}})
}
