package spec

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/node/kernel"
	"github.com/lifegraph-os/lgos-sim/node/launcher"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

const (
	// DefaultFanout is the fanout of a scenario that sets none.
	DefaultFanout = 4
	// Dials is the number of contacts of each space that a node dials first.
	Dials = 4
	// DialTimeout is the time after which the simulator fails a dial.
	DialTimeout = 10 * time.Second
)

// Quorum returns the write quorum w: an operation with receipts from this many other hosts is durable.
func (n Node) Quorum() int { return cmp.Or(n.Receipts, 2) }

// LeastDurable returns the fraction of requests that must become durable. Unless Durable is set, that is all of them in a
// scenario without faults and Byzantine nodes, and otherwise 0: each request is then checked only by what could happen to it.
func (s Scenario) LeastDurable() float64 {
	s, _ = Active(s)
	switch {
	case s.Durable > 0 || explicit.Has(s.Zeros, "durable"):
		return s.Durable
	case !HasFaults(&s) && !s.hasByzantine():
		return 1
	}
	return 0
}

// Fanout returns n.Fanout or its default.
func Fanout(n Node) int {
	if n.Fanout > 0 {
		return n.Fanout
	}
	return DefaultFanout
}

// Timing returns the timing parameters that the node declares. The harness repeats none of them.
func Timing() kernel.Timing { return kernel.Release(3).Timing() }

// DeclaredLimits returns the tunable limits that this build's node and launcher declare, by name. The harness repeats none of them.
func DeclaredLimits() map[string]int {
	all := kernel.Release(wire.Newest).Limits()
	maps.Copy(all, launcher.Limits())
	return all
}

// GossipPeriod returns n.Gossip or its default.
func GossipPeriod(n Node) time.Duration {
	if n.Gossip > 0 {
		return n.Gossip
	}
	return Timing().GossipPeriod
}

// MembershipOf returns n.Membership with the defaults filled in.
func MembershipOf(n Node) Membership {
	m := n.Membership
	if n.Strategy == "gossipsub" { // it needs neighbours for its mesh, and as many more to gossip to
		m.Active = cmp.Or(m.Active, min(max(3*Fanout(n), 2*n.Broadcast.Mesh), maxActive))
	}
	return Membership{cmp.Or(m.Active, max(Fanout(n)+1, n.Quorum()+2)), cmp.Or(m.Passive, 30), cmp.Or(m.Cycle, Timing().ShuffleCycle)}
}

// Release returns the node release with which a group's hosts first boot. For compiled code it is a lower bound.
func Release(s *Scenario, g Group) uint8 {
	if g.Build != "" {
		return leastRelease(g.Build)
	}
	return cmp.Or(g.Kernel, s.Node.Kernel, wire.Newest)
}

// Nodeless reports whether a group's hosts are signaling services or relays, which run no node.
func Nodeless(g *Group) bool { return g.Signaling || g.Relay != nil }

// Signaled reports whether connections are set up through signaling, as in WebRTC.
func Signaled(s *Scenario) bool {
	return slices.ContainsFunc(s.Groups, func(g Group) bool { return g.Signaling })
}

func (s *Scenario) hasByzantine() bool {
	return slices.ContainsFunc(s.Groups, func(g Group) bool { return g.Liar != nil })
}

// Roles returns the values of Group.Role, from the weakest to the strongest.
func Roles() []string { return []string{"guest", "member", "admin", "owner"} }

// NetworkKinds returns the values of Network.Kind.
func NetworkKinds() []string { return []string{"regions", "fixed", "lognormal", "matrix"} }

// Devices returns the built-in values of Group.Device.
func Devices() []string {
	return []string{"desktop", "laptop", "phone", "hidden", "fused", MeasuredCPU}
}

// MeasuredCPU is the one built-in device whose times were measured.
const MeasuredCPU = "xeon"
