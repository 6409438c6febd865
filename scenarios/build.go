package scenarios

import (
	"cmp"
	"crypto/ed25519"
	"fmt"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/external"
	"github.com/lifegraph-os/lgos-sim/internal/input/conformance"
	"github.com/lifegraph-os/lgos-sim/internal/input/latencyfile"
	"github.com/lifegraph-os/lgos-sim/internal/run/clientlog"
	"github.com/lifegraph-os/lgos-sim/internal/run/sigcache"
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/gossip"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/trigger"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Parameters of every run, which scenarios cannot change.
const (
	headComparisons = 2                // neighbours with which a node compares heads in each period
	contacts        = 16               // contacts that a node is given for each space
	dials           = spec.Dials       // contacts that it dials first
	jobs            = 2                // jobs that a host computes for others at a time
	storeSize       = 256 << 20        // bytes of decoded operations that a run's store may hold
	wall0           = 1_800_000_000e9  // time on a correct wall clock at the start: 2027-01-15
	maxEventHashes  = 1 << 16          // per-event hashes kept in a result: as many as a record's folder holds
	minLiveness     = 20 * time.Second // so that some samples see a quiescent network
)

// builder holds a prepared run: the simulator's configuration, and what the record needs to know about it.
type builder struct {
	scenario Scenario // without what its zeros turn off
	written  Scenario // with that
	position spec.Positions
	settings Settings
	layout   *layout
	paths    []upgradePath // by group
	mix      *mix          // nil without Settings.Against
	drawn    *drawnScripts // nil until the scripts are generated
	topology topology      // nil if nodes find their own peers
	data     *dataFiles
	latency  *latencyfile.File // nil if the network has no file
	measured []*measuredDevice // the device profiles from files
	kernels  *gpu.Set          // the compute kernels, with those of the extensions
	policy   gossip.Policy
	config   sim.Config
	truth    *checkers.Truth
	store    *op.Store // shared by the honest hosts, unless each has its own
	writers  []*workload.Writer
	script   *script.Run // nil without steps and assertions

	declarations  []declaration      // by script of the plan
	addedCheckers []string           // those that run only because the clients of an extension may do something
	undeclared    *undeclaredRequest // the first of the run, or nil

	signatures *sigcache.Cache // shared by the nodes and the checkers; may be nil

	programs   []*external.Program // of external nodes; none is started before the run
	external   *externalRun        // nil without programs, or until the run is equipped
	clientLogs []*clientlog.Log    // of the clients that have been created

	denials map[string]map[string]int // what a denialMonitor has counted; nil until the run has ended

	distribution *distribution // nil without a rollout
	rehearsal    *sim.Ledger   // nil unless the plan has triggers, and has been rehearsed

	webRTC    *sim.WebRTC // nil without signaling
	signaling overlay.Signaling
	addresses []ed25519.PrivateKey // by host: the key to which its address is bound
	contacts  [][]node.Space       // by host: its invitations
	exposed   int                  // honest hosts that Byzantine ones can surround in some space, for lack of an honest anchor

	waivedRules []results.WaivedRule // those of the build
}

// prepare turns a scenario into a simulator configuration. It generates a plan unless it is given one.
func prepare(s Scenario, set Settings, plan *sim.Plan, jobs []sim.JobResult) (*builder, error) {
	return prepareRehearsed(s, set, plan, jobs, nil)
}

// prepareRehearsed is prepare for a run whose triggers fire as in the ledger of its rehearsal, which may be nil.
func prepareRehearsed(s Scenario, set Settings, plan *sim.Plan, jobs []sim.JobResult, rehearsal *sim.Ledger) (*builder, error) {
	s, err := spec.Apply(s, set.Set)
	if err != nil {
		return nil, err
	}
	if set.Nodes != 0 && (set.Nodes < 2 || set.Nodes > spec.MaxNodes) {
		return nil, fmt.Errorf("--nodes %d is not in 2..%d", set.Nodes, spec.MaxNodes)
	}
	if err := spec.CheckExtensions(s.Extensions()); err != nil {
		return nil, err
	}
	b, err := newBuilder(s, set, plan, jobs, rehearsal)
	if err != nil {
		return nil, spec.Blame(&s, err)
	}
	return b, nil
}

// newBuilder is prepare after the overrides. Its errors start with the field that they are about.
func newBuilder(s Scenario, set Settings, plan *sim.Plan, jobs []sim.JobResult, rehearsal *sim.Ledger) (_ *builder, err error) {
	if err := spec.CheckBounds(&s); err != nil {
		return nil, err
	}
	written := s
	s, position := spec.Active(written)
	if s.Network.File == best {
		s.Network.Unit = cmp.Or(s.Network.Unit, "s")
	}
	s.Network.File = resolveData(s.Network.File, "latency/seattle-001.txt.gz", "")
	for i := range s.Work {
		if t, ok := s.Work[i].Spec.(*workload.Trace); ok {
			resolved := *t
			resolved.File = resolveData(t.File, "friendsforever.json.gz", generated)
			s.Work[i].Spec = &resolved
		}
	}
	data := &dataFiles{folder: s.DataFolder, stored: spec.StoredData(&s), typed: []string{set.Set["trace"], set.Set["device"]}}
	fitTraces(&s, data)
	nodes := cmp.Or(set.Nodes, s.Nodes)
	seed := sim.Seed(set.Seed)
	b := &builder{scenario: s, written: written, position: position, settings: set, data: data, rehearsal: rehearsal}
	if b.kernels, err = spec.KernelSet(s.Extensions()); err != nil {
		return nil, err
	}
	if b.policy, err = spec.BroadcastPolicy(&s, set.Strategies); err != nil {
		return nil, err
	}
	if err := b.openReleases(); err != nil {
		return nil, err
	}
	if err := b.openRollout(seed); err != nil {
		return nil, err
	}
	if err := b.checkCharters(); err != nil {
		return nil, err
	}
	charter, err := b.defaultCharter()
	if err != nil {
		return nil, err
	}
	if b.layout, err = newLayout(&s, nodes, charter, seed, func() error { return checkStop(&set) }); err != nil {
		return nil, err
	}
	for i := range b.layout.hosts { // only now is the release of compiled code known
		m := &b.layout.hosts[i]
		m.group.Kernel = b.paths[m.groupIndex][0].Protocol
	}
	if err := b.layout.markAbsent(&set); err != nil {
		return nil, err
	}
	if err := b.mixReleases(seed, plan != nil); err != nil {
		return nil, err
	}
	if err := b.setUpTopology(); err != nil {
		return nil, err
	}
	if err := b.readLatencies(plan != nil); err != nil {
		return nil, err
	}
	err = b.readDevices()
	if err != nil {
		return nil, err
	}
	if plan == nil {
		b.recordDefaultRates()
		b.recordDownlinks()
	}
	net, err := b.network(nodes)
	if err != nil {
		return nil, err
	}
	b.setUpServers(net)
	seats := b.newProcesses(seed)
	b.truth = b.groundTruth(net, seats)
	if err := b.addExpectedTexts(b.truth); err != nil {
		return nil, err
	}
	if plan == nil {
		p, err := b.plan(seed, net)
		if err != nil {
			return nil, err
		}
		plan = &p
	}
	b.addHistoryTruth(plan)
	err = checkTriggers(plan.Faults)
	if err != nil {
		return nil, fmt.Errorf("plan: %w", err)
	}
	b.truth.Faults, b.truth.Calm, b.truth.End = timedWindows(plan.Faults, rehearsal), plan.Calm, plan.End
	b.truth.Faults = withActualEnds(b.truth.Faults, plan.End)
	if b.truth.Cuts, b.truth.Reach, err = b.cuts(b.truth.Faults); err != nil {
		return nil, err
	}
	b.addFloodedDownlinks(net)
	b.addOverload(plan)
	if err := b.publish(plan); err != nil {
		return nil, err
	}
	b.addAbilities(plan)
	b.config = sim.Config{
		Seed: seed, Net: net, Seats: seats, Plan: *plan, Jobs: jobs, Wall0: wall0, Disk: diskProfile(s.Disk), KeepEvents: maxEventHashes,
		Catalog:  sim.Catalog{Person: b.newClient, Fault: b.faultOf},
		Checkers: checkers.All(b.truth),
		WebRTC:   b.webRTC,
		Classify: wire.Class, Classes: classes(), Label: trigger.Label,
		Record: set.Record, Tape: set.Tape, Until: set.Until, Progress: set.Progress, Stop: set.Stop, Poison: set.Poison,
		MaxEvents: set.Limits.MaxEvents, Workers: set.Workers, ConcurrentCheckers: set.ConcurrentCheckers, BatchCheckers: b.mayBatchCheckers(),
	}
	if b.truth.External {
		b.config.Classify, b.config.Classes = nil, nil
	}
	if set.Links != nil {
		b.config.Links, b.config.Workers = set.Links, 0
	}
	if set.NoHashes {
		b.config.KeepEvents = 0
	}
	if set.LuckAt != nil {
		b.config.Perturb = *set.LuckAt
	}
	if err := b.addCheckers(); err != nil {
		return nil, err
	}
	waivers, err := conformance.Waivers()
	if err != nil {
		return nil, err
	}
	b.relaxRules(waivers)
	if err := waiveProperties(s.Waive, b.config.Checkers); err != nil {
		return nil, err
	}
	turnOffExcuses(s.NoExcuse, b.config.Checkers)
	b.dropUnneededCheckers()
	if err := b.addScript(); err != nil {
		return nil, err
	}
	b.stopOnFailure()
	if set.Observe != nil {
		b.config.Checkers = append(b.config.Checkers, set.Observe)
	}
	if reader, reads := set.Observe.(clientlog.Reader); reads {
		reader.UseClientLogs(func() []*clientlog.Log { return b.clientLogs })
	}
	return b, nil
}

// mayBatchCheckers reports whether no code of the run depends on being shown each event at once.
func (b *builder) mayBatchCheckers() bool {
	set := &b.settings
	switch {
	case set.Poison: // it tests what checkers do with pooled structs, of which a batch has copies
		return false
	case set.Observe != nil && !set.ObserveLate:
		return false
	}
	return len(b.scenario.Extensions().Checkers) == 0 && !b.hasCustomSeats()
}

// classes returns the names of the frame classes, for the ledger.
func classes() []string {
	var names []string
	for c := range uint8(wire.Classes) {
		names = append(names, wire.ClassName(c))
	}
	return names
}

// diskProfile returns the simulator's default disk with the scenario's overrides.
func diskProfile(d Disk) sim.DiskProfile {
	p := sim.DefaultDisk()
	if d.Strict > 0 {
		p.Strict = d.Strict
	}
	return p
}
