package spec

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
)

// Limits of a scenario. They are far beyond what a machine simulates in a day; their purpose is to turn a typo into an
// error before a plan is generated.
const (
	MaxNodes    = 100_000
	MaxDuration = 30 * 24 * time.Hour
	MaxWindows  = 200_000 // fault windows, of all faults together

	maxSamples  = 100_000 // instants at which checkers read state
	maxSpaces   = 1000
	maxWork     = 1000      // workloads
	maxFaults   = 1000      // entries of Scenario.Faults
	maxDelay    = time.Hour // latency of a link or disk, or length of a period
	maxServices = 8         // signaling services in a group; every node stays connected to all of them
	maxRelays   = 64        // relays in a group
)

// Validate checks a scenario that was read from a file: its structure, and then CheckBounds. It joins all the mistakes.
func Validate(s *Scenario) error {
	var errs []error
	fail := func(format string, args ...any) { errs = append(errs, fmt.Errorf(format, args...)) }
	if s.Name == "" || strings.ContainsAny(s.Name, " /\\@") {
		fail("name: %q must be one word without / and @", s.Name)
	}
	if len(s.Spaces) == 0 {
		fail("spaces: the scenario needs at least one")
	}
	if len(s.Groups) == 0 {
		fail("groups: the scenario needs at least one")
	}
	if !slices.Contains(NetworkKinds(), s.Network.Kind) {
		errs = append(errs, NotOneOf("network.kind", s.Network.Kind, NetworkKinds()))
	}
	for i, e := range s.Expect {
		if !strings.HasPrefix(e, "fail ") {
			fail("expect[%d]: %q is not of the form: fail CHECKER", i, e)
		}
	}
	// YAML allows empty list items. The remaining checks see the scenario with a stand-in for each.
	whole := *s
	whole.Work, whole.Groups = slices.Clone(s.Work), slices.Clone(s.Groups)
	for i, w := range s.Work {
		if w.Spec == nil {
			fail("work[%d]: the entry is empty", i)
			whole.Work[i].Spec = &workload.Chat{}
		}
	}
	for i, f := range s.Faults {
		if f.Spec == nil {
			fail("faults[%d]: the entry is empty", i)
		}
	}
	for i, g := range s.Groups {
		if g.Liar != nil && g.Liar.Spec == nil {
			fail("groups[%d].liar: the entry is empty", i)
			whole.Groups[i].Liar = nil
		}
	}
	return errors.Join(append(errs, s.Embedding.check(), s.checkNoExcuse(), s.checkEnforce(), whole.checkGroups(), CheckBounds(&whole))...)
}

func (s *Scenario) checkGroups() error {
	var errs []error
	unsized := 0
	for i, g := range s.Groups {
		at := itemPath("groups", i)
		if g.Count < 0 || g.Share < 0 || g.Share > 1 || g.Count > 0 && g.Share > 0 {
			errs = append(errs, fmt.Errorf("%s: count %d and share %v: set either a positive count or a share in 0..1", at, g.Count, g.Share))
		}
		if g.Then > wire.Newest {
			errs = append(errs, fmt.Errorf("%s.then: there is no node release %d; the newest is %d", at, g.Then, wire.Newest))
		}
		if g.Kernel > wire.Newest {
			errs = append(errs, fmt.Errorf("%s.kernel: there is no node release %d; the newest is %d", at, g.Kernel, wire.Newest))
		}
		errs = append(errs, checkBuilds(at, &g))
		if g.Role != "" && !slices.Contains(Roles(), g.Role) {
			errs = append(errs, NotOneOf(at+".role", g.Role, Roles()))
		}
		errs = append(errs, checkDevice(at+".device", g.Device), checkRounding(at+".rounding", &g))
		errs = append(errs, s.checkSpaceNames(at+".beside", g.Beside), s.checkSpaceNames(at+".spaces", g.Spaces))
		if g.Count == 0 && g.Share == 0 && !IsEmpty(g) {
			unsized++
		}
	}
	if unsized > 1 {
		errs = append(errs, fmt.Errorf("groups: %d groups have neither count nor share; only one may take the remaining hosts", unsized))
	}
	return errors.Join(errs...)
}

func (s *Scenario) checkSpaceNames(key string, names []string) error {
	var errs []error
	for _, name := range names {
		if !slices.Contains(s.Spaces, name) {
			errs = append(errs, fmt.Errorf("%s: %s", key, suggest.Unknown("space", name, s.Spaces)))
		}
	}
	return errors.Join(errs...)
}

// CheckBounds rejects values that are out of range and settings that contradict each other. Errors name the YAML key.
func CheckBounds(s *Scenario) error {
	errs := []error{
		InRange("nodes", s.Nodes, 2, MaxNodes),
		InRange("spaces", len(s.Spaces), 1, maxSpaces),
		InRange("work", len(s.Work), 0, maxWork),
		InRange("faults", len(s.Faults), 0, maxFaults),
		InRange("duration", s.Duration, 1, MaxDuration),
		InRange("sample", s.Sample, 1, MaxDuration),
		CheckSamples(s, s.Duration),
		checkLatency(&s.Network),
		InRange("network.jitter_time", s.Network.JitterTime, 0, maxDelay),
		InRange("disk.strict", s.Disk.Strict, 0, maxDelay),
		s.checkServers(),
		InRange("node.kernel", int(s.Node.Kernel), 0, wire.Newest),
		s.Node.Broadcast.check(),
		InRange("node.validation", s.Node.Validation, 0, time.Second),
		s.Node.Limits.check("node.limits."),
		InRange("node.rollback_window", s.Node.RollbackWindow, 0, 366*24*time.Hour),
		InRange("node.fanout", s.Node.Fanout, 0, 64),
		InRange("node.gone", s.Node.Gone, 0, 64),
		InRange("node.left", s.Node.Left, 0, 64),
		InRange("node.page", Page(s.Node), minPage, maxPage),
		InRange("node.shelf", s.Node.Shelf, 0, 1<<30),
		InRange("node.receipts", s.Node.Receipts, 0, Dials), // a node is not guaranteed more neighbours than that
		s.checkMembership(),
		s.checkTopology(),
		s.checkLatencyFile(),
		s.checkRates(),
		s.checkPublished(),
		s.checkCharters(),
		s.checkRollout(),
		s.checkIdleTime(),
		s.checkExternal(),
		s.checkPromises(),
		s.checkAttackTargets(),
	}
	if s.Node.Gossip != 0 {
		errs = append(errs, InRange("node.gossip", s.Node.Gossip, time.Millisecond, maxDelay))
	}
	for i, g := range s.Groups {
		errs = append(errs, InRange(fmt.Sprintf("groups[%d].count", i), g.Count, 0, MaxNodes))
	}
	total := 0
	for i, w := range s.Work {
		n, err := w.Deeds()
		if err != nil {
			errs = append(errs, fmt.Errorf("work[%d]: %w", i, err))
		} else if total += n; total > workload.MaxDeeds {
			errs = append(errs, fmt.Errorf("work: work[%d] brings the total to %d client operations, over the limit of %d", i, total, workload.MaxDeeds))
			break
		}
	}
	return errors.Join(errs...)
}

// checkLatency rejects a latency that the network cannot have.
func checkLatency(n *Network) error {
	if n.Kind == "fixed" && n.Latency == 0 {
		return errors.New("network.latency: a fixed network needs a latency above 0; for a local network, write latency: 100us")
	}
	return InRange("network.latency", n.Latency, 0, maxDelay)
}

// CheckSamples rejects a sample interval that gives too many samples in a run that lasts until end.
func CheckSamples(s *Scenario, end time.Duration) error {
	if s.Sample > 0 && end/s.Sample > maxSamples {
		return fmt.Errorf("sample: one every %v in %v is over %d samples", s.Sample, end, maxSamples)
	}
	return nil
}

// checkServers checks the settings for signaling, relays and NATs.
func (s *Scenario) checkServers() error {
	const needsSignaling = "it needs signaling: add a group with signaling: true"
	switch {
	case Signaled(s):
	case s.Network.NAT != netsim.NATShares{}:
		return fmt.Errorf("network.nat: %s", needsSignaling)
	case s.Network.Connections != 0:
		return fmt.Errorf("network.connections: %s", needsSignaling)
	case s.Network.CollectAfter != 0:
		return fmt.Errorf("network.collect_after: %s", needsSignaling)
	case s.Node.Strangers:
		return fmt.Errorf("node.strangers: %s", needsSignaling)
	}
	err := cmp.Or(InRange("network.connections", s.Network.Connections, 0, MaxNodes),
		InRange("network.collect_after", s.Network.CollectAfter, 0, MaxDuration))
	for i, g := range s.Groups {
		at := fmt.Sprintf("groups[%d]", i)
		switch r := g.Relay; {
		case IsEmpty(g):
		case Signaled(s) && !Nodeless(&g) && OldestRelease(s, g) < 3:
			return fmt.Errorf("%s.kernel: node releases before 3 do not support signaling: set it, or node.kernel, to 3", at)
		case Nodeless(&g) && g.needsNode():
			return fmt.Errorf("%s: signaling services and relays run no node: remove role, beacon, spaces and liar (a service may be an interceptor, divider or downgrader)", at)
		case r != nil && !Signaled(s):
			return fmt.Errorf("%s.relay: %s", at, needsSignaling)
		case r != nil:
			err = cmp.Or(err, InRange(at+".count", g.Count, 1, maxRelays), InRange(at+".relay.circuits", r.Circuits, 0, MaxNodes),
				InRange(at+".relay.time", r.Time, 0, MaxDuration), InRange(at+".relay.bytes", r.Bytes, 0, 1<<30))
		}
		if g.Signaling {
			err = cmp.Or(err, InRange(at+".count", g.Count, 1, maxServices))
		}
	}
	return err
}

// needsNode reports whether the group sets anything that only applies to hosts that run a node.
func (g *Group) needsNode() bool {
	if g.Liar != nil {
		if _, forServices := g.Liar.Spec.(byzantine.Servant); !forServices || !g.Signaling {
			return true
		}
	}
	return g.Role != "" || g.Beacon || g.All || len(g.Spaces)+len(g.Beside) > 0
}

func (s *Scenario) checkMembership() error {
	n := s.Node
	if n.Contacts != "" && !slices.ContainsFunc(s.Groups, func(g Group) bool { return g.Name == n.Contacts && !Nodeless(&g) && !IsEmpty(g) }) {
		return fmt.Errorf("node.contacts: there is no group %q whose hosts run a node", n.Contacts)
	}
	if n.Unvetted && (n.Gone+n.Left > 0 || n.Contacts != "" || Signaled(s) || len(s.Spaces) > 3) {
		return errors.New("node.unvetted: the eclipse bound needs four anchors per space, sampled from all its replicas: use at most 3 spaces, and no gone, left, contacts or signaling")
	}
	m := MembershipOf(n)
	return cmp.Or(
		InRange("node.membership.active", m.Active, max(3, n.Quorum()+1), 100),
		InRange("node.membership.passive", m.Passive, 1, 1000),
		InRange("node.membership.cycle", m.Cycle, 100*time.Millisecond, maxDelay),
	)
}

func (s *Scenario) checkPublished() error {
	for i, p := range s.Published {
		if math.IsNaN(p.Value) || math.IsInf(p.Value, 0) {
			return fmt.Errorf("published[%d].value: %v is not a finite number", i, p.Value)
		}
		if p.Nodes < 0 {
			return fmt.Errorf("published[%d].nodes: %d is negative", i, p.Nodes)
		}
	}
	return nil
}

// checkAttackTargets rejects a Byzantine strategy whose target group does not exist, or that has a field out of range.
func (s *Scenario) checkAttackTargets() error {
	for i, g := range s.Groups {
		if g.Liar == nil {
			continue
		}
		if c, ok := g.Liar.Spec.(interface{ Check() error }); ok {
			if err := c.Check(); err != nil {
				return fmt.Errorf("groups[%d].liar.%w", i, err)
			}
		}
		if f, ok := g.Liar.Spec.(*byzantine.Flooder); ok && f.Of == "" && !f.Walks && !f.Signals {
			continue // the other floods need no target
		}
		if a, ok := g.Liar.Spec.(byzantine.Aimed); ok && !slices.ContainsFunc(s.Groups, func(o Group) bool { return o.Name == a.Aim() }) {
			return fmt.Errorf("groups[%d].liar.of: %s", i, suggest.Unknown("group", a.Aim(), GroupNames(s)))
		}
	}
	return nil
}

// InRange returns an error that names key unless least <= v <= most.
func InRange[T int | time.Duration](key string, v, least, most T) error {
	if v < least || v > most {
		return fmt.Errorf("%s: %v is not in %v..%v", key, v, least, most)
	}
	return nil
}

// NotOneOf returns the error for a key whose value is not among the allowed ones.
func NotOneOf(key, value string, allowed []string) error {
	return fmt.Errorf("%s: %q is not one of %s%s", key, value, strings.Join(allowed, ", "), suggest.Hint(value, allowed))
}
