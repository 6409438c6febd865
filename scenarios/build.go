package scenarios

import (
	"crypto/ed25519"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/gossip"
	"github.com/lifegraph-os/lgos-sim/node/kernel"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
	"github.com/lifegraph-os/lgos-sim/sim/runner"
)

// Figures of every run that scenarios do not change.
const (
	compared  = 2                // neighbours with which a node compares heads in a period
	contacts  = 16               // peers of each space that a node is told of
	dials     = spec.Dials       // of them that it dials first
	jobs      = 2                // of others that a host computes at once at most
	storeSize = 256 << 20        // bytes of opened operations that a world's table may hold
	wall0     = 1_800_000_000e9  // what a right clock shows at the start: 2027-01-15
	keepHash  = 1 << 20          // hashes of single events kept in a record
	minLong   = 20 * time.Second // the least liveness phase, so that samples see a calm network
)

// build is a scenario made ready: what the world is configured with, and what the record says of it.
type build struct {
	scenario Scenario
	settings Settings
	cast     *cast
	data     *data
	policy   gossip.Policy
	config   sim.Config
	truth    *checkers.Truth
	store    *op.Store // of honest hosts, unless each has its own
	writers  []*workload.Writer

	webRTC    *sim.WebRTC // nil without signaling
	signaling overlay.Signaling
	addresses []ed25519.PrivateKey // that the hosts' addresses stand for
	exposed   int                  // honest hosts whose anchors in some space all lie
}

// prepare turns a scenario into a configuration. A plan that is given is carried out as it is; else it is drawn.
func prepare(s Scenario, set Settings, plan *sim.Plan, jobs []sim.JobResult) (*build, error) {
	s, err := spec.Apply(s, set.Set)
	if err != nil {
		return nil, err
	}
	if err := spec.CheckBounds(&s); err != nil {
		return nil, fmt.Errorf("scenario %s: %w", s.Name, err)
	}
	s.Network.File = resolve(s.Network.File, "latency/seattle-001.txt.gz", "")
	for i := range s.Work {
		if t, ok := s.Work[i].Spec.(*workload.Trace); ok {
			resolved := *t
			resolved.File = resolve(t.File, "friendsforever.json.gz", generated)
			s.Work[i].Spec = &resolved
		}
	}
	nodes := set.Nodes
	if nodes == 0 {
		nodes = s.Nodes
	}
	if nodes < 2 || nodes > spec.MaxNodes {
		return nil, fmt.Errorf("--nodes %d is not in 2..%d", nodes, spec.MaxNodes)
	}
	seed := sim.Seed(set.Seed)
	b := &build{scenario: s, settings: set, data: &data{}}
	if b.policy, err = spec.BroadcastPolicy(&s, set.Strategies); err != nil {
		return nil, fmt.Errorf("scenario %s: %w", s.Name, err)
	}
	if b.cast, err = draw(&s, nodes, seed, func() error { return checkStop(&set) }); err != nil {
		return nil, err
	}
	if err := b.cast.attend(&set); err != nil {
		return nil, fmt.Errorf("scenario %s: %w", s.Name, err)
	}
	net, err := b.network(nodes)
	if err != nil {
		return nil, fmt.Errorf("scenario %s: %w", s.Name, err)
	}
	b.serve(net)
	seats := b.seat(seed)
	b.truth = b.tell(net, seats)
	if err := b.texts(b.truth); err != nil {
		return nil, fmt.Errorf("scenario %s: %w", s.Name, err)
	}
	if plan == nil {
		p, err := b.plan(seed, net)
		if err != nil {
			return nil, fmt.Errorf("scenario %s: %w", s.Name, err)
		}
		plan = &p
	}
	b.truth.Faults, b.truth.Calm, b.truth.End = plan.Faults, plan.Calm, plan.End
	if b.truth.Cuts, b.truth.Reach, err = cuts(plan.Faults); err != nil {
		return nil, fmt.Errorf("scenario %s: %w", s.Name, err)
	}
	b.config = sim.Config{
		Seed: seed, Net: net, Seats: seats, Plan: *plan, Jobs: jobs, Wall0: wall0, Disk: diskProfile(s.Disk), KeepEvents: keepHash,
		Catalog:  sim.Catalog{Person: b.person, Fault: fault.New},
		Checkers: checkers.All(b.truth),
		WebRTC:   b.webRTC,
		Classify: wire.Class, Classes: classes(),
		Record: set.Record, Tape: set.Tape, Until: set.Until, Progress: set.Progress, Stop: set.Stop, Poison: set.Poison,
		MaxEvents: set.Limits.MaxEvents, Workers: set.Workers,
	}
	if set.NoHashes {
		b.config.KeepEvents = 0
	}
	if set.LuckAt != nil {
		b.config.Perturb = *set.LuckAt
	}
	if err := waiveProperties(s.Waive, b.config.Checkers); err != nil {
		return nil, fmt.Errorf("scenario %s: %w", s.Name, err)
	}
	b.enough()
	if set.Observe != nil {
		b.config.Checkers = append(b.config.Checkers, set.Observe)
	}
	return b, nil
}

// networks is how many networks are drawn before a scenario's bounds on latency are said to be out of reach.
const networks = 1000

// network draws where the hosts are, again until the writers of a text are as far apart as the scenario says.
func (b *build) network(nodes int) (*netsim.Network, error) {
	r := sim.Seed(b.settings.Seed).Stream("network")
	seed := b.settings.Seed
	for range networks {
		if err := checkStop(&b.settings); err != nil {
			return nil, err
		}
		net, err := newNetwork(&b.scenario.Network, nodes, seed, b.settings.Luck, b.data)
		if err != nil {
			return nil, fmt.Errorf("network: %w", err)
		}
		if !slices.ContainsFunc(b.scenario.Work, func(w Work) bool { return b.misplaced(w, net) }) {
			return net, nil
		}
		seed = r.Uint64()
	}
	return nil, fmt.Errorf("work: trace: near, far: in %d draws of the network its writers were never so far apart", networks)
}

// misplaced tells whether two writers of a text are too near or too far.
func (b *build) misplaced(w Work, net *netsim.Network) bool {
	t, ok := w.Spec.(*workload.Trace)
	if !ok {
		return false
	}
	var hosts []sim.HostID
	for _, g := range t.Writers {
		for _, s := range b.cast.seats()[g] {
			hosts = append(hosts, s.Host)
		}
	}
	for _, x := range hosts {
		for _, y := range hosts {
			if x == y {
				continue
			}
			if d := heardAfter(net, x, y); d < t.Near || t.Far > 0 && d > t.Far {
				return true
			}
		}
	}
	return false
}

// left are hosts that do not hold a space any more, and share another with a member who does.
func (b *build) left(member, space int) (contacts []step.Addr) {
	all := b.cast.members
	for n := 1; n < len(all) && len(contacts) < b.scenario.Node.Left; n++ {
		x := &all[(member+n)%len(all)]
		shares := slices.ContainsFunc(x.spaces, func(k int) bool { return slices.Contains(all[member].spaces, k) })
		if shares && !slices.Contains(x.spaces, space) {
			contacts = append(contacts, sim.AddrOf(x.host))
		}
	}
	return contacts
}

// heardAfter is the latency from one host to another, or by way of a third that is near to both: measured latencies do not
// keep the triangle inequality, and whoever learns of an operation passes it on.
func heardAfter(net *netsim.Network, x, y sim.HostID) time.Duration {
	d := net.Latency(x, y)
	for via := sim.HostID(1); int(via) <= net.Hosts(); via++ {
		if via != x && via != y {
			d = min(d, net.Latency(x, via)+net.Latency(via, y))
		}
	}
	return d
}

// seat gives every host its node, and liars what makes them lie.
func (b *build) seat(seed sim.Seed) (seats []sim.Seat) {
	b.store = op.NewStore(storeSize)
	liars := b.store.Beside(storeSize)
	r := seed.Stream("contacts")
	models := runner.Models()
	named := b.cast.named(b.scenario.Node.Contacts)
	plot := newPlot(b.cast, seed)
	private := b.settings.Set["store"] == "private"
	for i := range b.cast.members {
		m := &b.cast.members[i]
		cfg := node.Config{
			Store: b.store, Models: models, Signaling: b.signaling,
			Membership: overlay.Membership(spec.MembershipOf(b.scenario.Node)),
			Fanout:     spec.Fanout(b.scenario.Node), Period: spec.GossipPeriod(b.scenario.Node), Heads: compared, Receipts: b.scenario.Node.Quorum(), Jobs: jobs, Index: m.group.Index,
		}
		if cfg.Broadcast = b.policy; b.addresses != nil {
			cfg.Signaling.Key = b.addresses[i]
		}
		if keepsTime(&b.scenario, m.group) {
			cfg.Timekeeper = m.seed[:]
		}
		for _, k := range m.spaces {
			sp := &b.cast.spaces[k]
			held := node.Space{Genesis: sp.genesis}
			held.Contacts = b.cast.present(m, sp, invitation(m.host, named[k], r), seed)
			switch anchors := held.Contacts[:min(dials, len(held.Contacts))]; {
			case m.group.Liar != nil:
			case !b.scenario.Node.Unvetted:
				b.cast.befriend(held.Contacts)
			case len(anchors) > 0 && !slices.ContainsFunc(anchors, b.cast.honest):
				b.exposed++
			}
			if b.scenario.Node.Strangers {
				held.Contacts = nil
			}
			old := node.Space{Genesis: held.Genesis}
			for n := range b.scenario.Node.Gone {
				old.Contacts = append(old.Contacts, sim.AddrOf(sim.HostID(len(b.cast.members)+1+n)))
			}
			old.Contacts = append(old.Contacts, b.left(i, k)...)
			if i%2 == 0 && len(old.Contacts) > 0 { // an invitation of its own, which the host has kept
				cfg.Spaces = append(cfg.Spaces, old)
			} else {
				held.Contacts = append(old.Contacts, held.Contacts...)
			}
			cfg.Spaces = append(cfg.Spaces, held)
		}
		switch {
		case private:
			cfg.Store = nil
		case m.group.Liar != nil:
			cfg.Store = liars // what they forge must not fill the honest table
		}
		inner := func(life uint32) *node.Node {
			c := cfg
			b.cast.replicate(&c, m, life)
			c.Kernel = kernel.Release(kernelIn(m.group, life))
			if c.Store == nil {
				c.Store = op.NewStore(storeSize)
			}
			return node.New(c)
		}
		seat := sim.Seat{Device: m.group.Device, New: func(life uint32) sim.Process { return inner(life) }}
		if spec.Nodeless(m.group) {
			seat = serverSeat(m.group)
		}
		if m.group.Liar != nil {
			seat.Liar, seat.New = m.group.Liar.Kind(), plot.seat(m, inner)
		}
		if b.settings.Seat != nil {
			seat = b.settings.Seat(m.host, seat)
		}
		if m.absent {
			seat = sim.Seat{Liar: absent, New: func(uint32) sim.Process { return nobody{} }}
		}
		seats = append(seats, seat)
	}
	return seats
}

// person seats the person of a script; a writer of a trace is given its recording.
func (b *build) person(s sim.Script) (sim.Person, error) {
	p, err := workload.New(s)
	if w, ok := p.(*workload.Writer); ok && err == nil {
		rec, err := b.data.recording(w.File)
		if err != nil {
			return nil, err
		}
		w.Give(rec)
		b.writers = append(b.writers, w)
	}
	return p, err
}

// plan draws everything that will happen.
func (b *build) plan(seed sim.Seed, net *netsim.Network) (sim.Plan, error) {
	s := &b.scenario
	p := sim.Plan{Calm: s.Duration}
	env := workload.Env{Duration: s.Duration, Groups: b.cast.seats(), Open: b.data.open, Stop: func() error { return checkStop(&b.settings) }}
	for i, w := range s.Work {
		scripts, err := w.Scripts(&env, seed.Stream(fmt.Sprintf("work/%d", i)))
		if err != nil {
			return p, fmt.Errorf("work[%d] (%s): %w", i, w.Kind(), err)
		}
		p.Scripts = append(p.Scripts, scripts...)
	}
	for i, f := range s.Faults {
		windows, err := f.Windows(fault.DrawEnv{Hosts: len(b.cast.members), Calm: s.Duration, Groups: b.cast.groups(), Site: net.Site}, seed.Stream(fmt.Sprintf("fault/%d", i)))
		if err != nil {
			return p, fmt.Errorf("faults[%d] (%s): %w", i, f.Kind(), err)
		}
		for _, w := range windows {
			p.Calm = max(p.Calm, w.End)
		}
		if p.Faults = append(p.Faults, windows...); len(p.Faults) > spec.MaxWindows {
			return p, fmt.Errorf("faults: with faults[%d] they are %d windows, over %d", i, len(p.Faults), spec.MaxWindows)
		}
		if err := checkStop(&b.settings); err != nil {
			return p, err
		}
	}
	b.truth.Faults, b.truth.Calm = p.Faults, p.Calm
	p.End = p.Calm + max(minLong, b.truth.Liveness())
	if err := spec.CheckSamples(s, p.End); err != nil {
		return p, err
	}
	for at := s.Sample; at < p.End; at += s.Sample {
		p.Samples = append(p.Samples, at)
	}
	return p, nil
}

// classes names the frames for the ledger.
func classes() []string {
	var names []string
	for c := range uint8(wire.Classes) {
		names = append(names, wire.ClassName(c))
	}
	return names
}

// profiles are the devices that hosts may have: what a thousand units of a kernel's work take, and what a job takes to start.
func profiles(r sim.Runner) map[string]sim.Device {
	return map[string]sim.Device{
		"desktop": {Runner: r, PerWork: 2 * time.Microsecond, Start: 2 * time.Millisecond},
		"laptop":  {Runner: r, PerWork: 5 * time.Microsecond, Start: 4 * time.Millisecond},
		"phone":   {Runner: r, PerWork: 25 * time.Microsecond, Start: 10 * time.Millisecond},
		"hidden":  {Runner: r, PerWork: 25 * time.Microsecond, Start: time.Second}, // a tab in the background, whose timers browsers hold to one a second
	}
}

// liars counts the liars of each strategy, for the record.
func (c *cast) liars() map[string]int {
	n := map[string]int{}
	for i := range c.members {
		if l := strategyOf(c.members[i].group); l != "" && !c.members[i].absent {
			n[l]++
		}
	}
	return n
}

func newNetwork(n *Network, hosts int, seed, luck uint64, d *data) (*netsim.Network, error) {
	c := netsim.Config{Seed: seed, Luck: luck, Hosts: hosts, NAT: n.NAT, Jitter: n.Jitter, Loss: n.Loss, Dup: n.Duplicate, Reorder: n.Reorder}
	switch n.Kind {
	case "regions":
		c.Sites, c.SiteBandwidth = netsim.Regions(), n.Bandwidth
	case "fixed":
		c.Sites = netsim.Fixed(n.Latency)
		if n.Bandwidth {
			c.Up, c.Down = 20e6, 50e6
		}
	case "lognormal":
		c.Pairs = netsim.PersonalDevices()
	case "matrix":
		if n.File == "" {
			c.Pairs = netsim.PersonalDevices()
			break
		}
		sites, err := d.matrix(n.File, n.Unit)
		if err != nil {
			return nil, err
		}
		c.Sites = sites
	default:
		return nil, fmt.Errorf("kind: %q is none of %s", n.Kind, strings.Join([]string{"regions", "fixed", "lognormal", "matrix"}, ", "))
	}
	if n.Bandwidth {
		c.Queue, c.Header = 1<<20, 48
	}
	return netsim.New(c)
}

// Stopped is the error of a run that was asked to stop before it began: its reason.
type Stopped string

func (s Stopped) Error() string { return "stopped while it was drawn: " + string(s) }

// checkStop polls whether a run that is being drawn is to go on.
func checkStop(s *Settings) error {
	if s.Stop != nil {
		if why := s.Stop(); why != "" {
			return Stopped(why)
		}
	}
	return nil
}

// diskProfile completes it.
func diskProfile(d Disk) sim.DiskProfile {
	p := sim.DefaultDisk()
	if d.Strict > 0 {
		p.Strict = d.Strict
	}
	return p
}
