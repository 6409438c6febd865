package generate

import (
	"reflect"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// NewestVersion is the only version of the generator that may still change.
const NewestVersion = 7

// Omission is a kind that is never generated.
type Omission struct{ Kind, Why string }

// NeverGenerated lists the kinds that generated scenarios omit.
func NeverGenerated() []Omission {
	return []Omission{
		{"trace", "it replays a recorded file, over latencies that must fit the recording"},
	}
}

// pickKind returns one of some kinds, by their weights.
func pickKind[Spec any](d needs.Dice, what string, kinds []string, newSpec func(kind string) Spec) string {
	var lots []string
	for _, kind := range kinds {
		lots = append(lots, slices.Repeat([]string{kind}, weightOf(newSpec(kind)))...)
	}
	return needs.Pick(d, what, lots...)
}

func weightOf(spec any) int {
	weighted, ok := spec.(needs.Weighted)
	if ok {
		return weighted.Weight()
	}
	return 1
}

// draft is a scenario in the making.
type draft struct {
	*needs.Run
	strategy byzantine.Spec // nil if all hosts are honest
	faults   []fault.Spec
	work     []workload.Spec
	old      oldHosts
	compact  bool // it has as few hosts as its kinds allow
}

func newDraft(d needs.Dice, version int) *draft {
	x := &draft{Run: &needs.Run{Dice: d, Version: version, Release: nodeRelease(version), People: 2}}
	x.Duration = time.Duration(d.Int("duration", 8, 16)) * time.Second
	return x
}

// Scenario generates a scenario. It lasts for 8 to 16 s and has 3 to 8 hosts, unless its kinds need more.
func Scenario(d needs.Dice, version int) spec.Scenario {
	s := drawScenario(d, version)
	if version >= 5 && isExpensive(&s) && d.Int("drawn again", 0, 1) == 1 {
		return drawScenario(d, version)
	}
	return s
}

func drawScenario(d needs.Dice, version int) spec.Scenario {
	x := newDraft(d, version)
	if version >= 3 {
		x.addStrategyInTurn()
	}
	x.addSlowLinks()
	if version >= 4 {
		x.addDeployment()
	}
	for _, s := range settings() {
		if x.OneIn(string(s.feature), s.oneIn) {
			x.try(func(x *draft) { x.addSetting(s.feature) })
		}
	}
	if version >= 3 {
		x.addCheckpoints()
	}
	if version < 3 && x.Int("Byzantine", 1, 5) > 3 {
		x.try(func(x *draft) { x.addStrategy(pickKind(d, "strategy", strategyKinds(), byzantine.NewSpec)) })
	}
	for range needs.Pick(d, "faults", 0, 1, 1, 2, 2, 3, 4) {
		x.try(func(x *draft) { x.addFault(x.pickFault()) })
	}
	x.addRequiredWork()
	if x.Int("collisions", 1, 5) > 2 {
		x.try(func(x *draft) { x.addWork((&workload.Collisions{}).Kind()) })
	}
	further := d.Int("workloads", 0, 2)
	if version >= 3 && further > 0 && x.addTurnover() {
		further--
	}
	for range further {
		x.try(func(x *draft) { x.addWork(pickKind(d, "workload", workloadKinds(), workload.NewSpec)) })
	}
	if !x.hasWrites() {
		x.addWork(needs.Pick(d, "writes", steadyWriters()...))
	}
	x.addCrosslinks()
	if version >= 3 {
		x.addUpgrade()
		x.addFinality()
		x.addMembership()
		x.addOperator()
		x.fitDuration()
		x.addAimedFaults()
	}
	if version >= 4 {
		x.addContests()
		x.addLateRestart()
		x.outlastFaults()
	}
	s := x.scenario()
	s.Searchable = version >= 4
	if version >= 3 {
		x.supplyOldRoles(&s)
		x.supplyRaces(&s)
		x.supplyInvitations(&s)
		x.supplySlowLinks(&s)
		x.supplyLimits(&s)
		x.supplyTime(&s)
		x.supplyStaleRemoval(&s)
		x.supplyLastingFaults(&s)
		x.supplyOperator(&s)
		x.supplyRetention(&s)
		x.supplyFinalReplies(&s)
		x.supplyTrash(&s)
		x.supplyErasure(&s)
		x.supplyOverBudget(&s)
		supplyErasureTail(&s)
		x.supplyUpgrade(&s) // after all that set or read the retention
		RelaxDurability(&s)
	}
	return s
}

// steadyWriters lists workloads that write throughout any run. Each run has one, so that its faults have something to disturb.
func steadyWriters() []string { return []string{"chat", "graph", "apps"} }

func (x *draft) hasWrites() bool {
	return slices.ContainsFunc(x.work, func(w workload.Spec) bool { return slices.Contains(steadyWriters(), w.Kind()) })
}

// pickFault returns a kind of fault. A third are crashes and cuts, which every protocol must survive.
func (x *draft) pickFault() string {
	if x.Int("common fault", 0, 2) == 0 {
		return needs.Pick(x, "fault", (&fault.TabCrashSpec{}).Kind(), (&fault.PartitionSpec{}).Kind(), (&fault.OfflineSpec{}).Kind())
	}
	return pickKind(x, "fault", faultKindsOf(x.Version), fault.NewSpec)
}

func (x *draft) clone() *draft {
	return &draft{x.Clone(), x.strategy, slices.Clone(x.faults), slices.Clone(x.work), x.old, x.compact}
}

// try makes an addition unless it, or a workload that it needs, conflicts with what there is.
func (x *draft) try(add func(*draft)) (added bool) {
	with := x.clone()
	add(with)
	whole := with.clone()
	whole.addRequiredWork()
	if whole.conflicts() {
		return false
	}
	with.Features, with.Excluded = whole.Features, whole.Excluded
	*x = *with
	return true
}

func (x *draft) conflicts() bool {
	if x.upgradesTooLate() {
		return true
	}
	return x.Conflicts() || x.hasOldHosts() && x.Has(needs.Sealed) && x.Has(needs.Quota) // that needs a charter of version 2
}

// generate lets a spec choose its fields, if it has any to choose.
func (x *draft) generate(spec any) {
	g, ok := spec.(needs.Generator)
	if ok {
		g.Generate(x.Run)
	}
}

func (x *draft) addStrategy(kind string) {
	x.Attackers = &needs.Group{Name: "liars", Role: "member", Count: 1}
	x.strategy = byzantine.NewSpec(kind)
	x.generate(x.strategy)
}

func (x *draft) addFault(kind string) {
	if x.Version >= 3 {
		x.addFaultAt(kind, x.chooseTarget())
		return
	}
	who := fault.Who{Share: x.Percent("share", 20, 60)}
	if x.OneIn("one group", 3) {
		who = fault.Who{Groups: []string{needs.Pick(x, "group", needs.Owners, needs.People)}}
	}
	changing := x.changingGroups()
	if len(changing) > 0 && x.OneIn("hosts that change their release", 2) {
		who = fault.Who{Groups: changing}
	}
	x.addFaultAt(kind, who)
}

// addFaultAt adds a fault at some hosts, unless its kind needs others.
func (x *draft) addFaultAt(kind string, who fault.Who) {
	const shortest = 1500 * time.Millisecond // nodes are silent for up to a second
	f := fault.NewSpec(kind)
	when := fault.When{Begin: x.Time("begin", 0, x.Duration-shortest)}
	when.End = x.Time("end", when.Begin+shortest, x.Duration)
	setField(f, "Who", who)
	setField(f, "When", when)
	setField(f, "Restart", fault.Restart{Least: 50 * time.Millisecond, Most: x.Time("restart", 100*time.Millisecond, time.Second)})
	if x.Version >= 5 && x.OneIn("slow restart", 4) {
		setField(f, "Restart", fault.Restart{Least: 50 * time.Millisecond, Most: x.Time("restart", time.Second, min(3*time.Second, when.End-when.Begin))})
	}
	x.generate(f)
	if x.Version >= 5 {
		x.repeatFault(f, shortest)
	}
	x.faults = append(x.faults, f)
}

// repeatFault sometimes divides a fault of the network into two or three windows, so that it returns while hosts recover.
func (x *draft) repeatFault(f fault.Spec, shortest time.Duration) {
	flaps := slices.Contains([]string{"partition", "one-way-cut", "partial-partition", "offline", "lossy", "slow"}, f.Kind())
	when := periodOf(f)
	period := when.End - when.Begin
	if !flaps || period < 2*shortest || !x.OneIn("repeated", 3) {
		return
	}
	count := x.Int("windows", 2, min(3, int(period/shortest)))
	setField(f, "Spells", fault.Spells{Count: count, Length: x.Time("length", shortest, period/time.Duration(count))})
}

func periodOf(f fault.Spec) fault.When {
	return reflect.ValueOf(f).Elem().FieldByName("When").Interface().(fault.When)
}

// changingGroups returns the groups of the run so far that may install another release or migrate their disks.
func (x *draft) changingGroups() (groups []string) {
	if x.Has(needs.Rollout) {
		groups = append(groups, needs.Deployed)
	}
	if x.Has(needs.OldRelease) {
		groups = append(groups, oldGroup)
	}
	return groups
}

// addWork adds a workload, unless there is one of its kind, and then those that it needs.
func (x *draft) addWork(kind string) {
	x.RequireWork(kind)
	x.addRequiredWork()
}

// maxVariants is how often a required workload may choose its fields, to find some that fit the run.
const maxVariants = 16

func (x *draft) addRequiredWork() {
	for len(x.work) < len(x.Work) {
		with := x.withNextWork()
		for tries := 1; with.conflicts() && tries < maxVariants; tries++ {
			with = x.withNextWork()
		}
		*x = *with
	}
}

// withNextWork returns a copy with the first required workload that the draft lacks.
func (x *draft) withNextWork() *draft {
	with := x.clone()
	w := workload.NewSpec(x.Work[len(x.work)])
	setField(w, "Groups", with.Hosts(needs.Writers))
	workload.Scale(w, func(int) int { return x.Int("size", 20, 60) })
	with.generate(w)
	with.work = append(with.work, w)
	return with
}

// setField sets a field of a spec, if it has one of that name and type.
func setField(spec any, name string, value any) {
	field := reflect.ValueOf(spec).Elem().FieldByName(name)
	if field.IsValid() && field.Type() == reflect.TypeOf(value) {
		field.Set(reflect.ValueOf(value))
	}
}

// Fault generates a fault that any generated scenario of some duration can take, or returns nil if the one that it chose needs more.
func Fault(d needs.Dice, version int, duration time.Duration) fault.Spec {
	x := &draft{Run: &needs.Run{Dice: d, Version: version, Release: nodeRelease(version), Duration: duration}}
	x.addFault(x.pickFault())
	if len(x.Features)+len(x.Groups)+len(x.Work) > 0 || x.Duration > duration {
		return nil
	}
	if hitsAnyGroup(x.faults[0]) {
		setField(x.faults[0], "Groups", []string{needs.Pick(x, "group", needs.Owners, needs.People)})
	}
	return x.faults[0]
}

func (x *draft) hasJobs() bool {
	return slices.Contains(x.Work, "tasks") || slices.Contains(x.Work, "agents")
}
