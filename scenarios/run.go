package scenarios

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/runner"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Outcome is the result of a run.
type Outcome struct {
	Record results.Record
	Plan   []byte // the plan file
	Result *sim.Result
	World  *sim.World

	Evidence map[string][]byte // files that checkers write about a failure, and the log of external nodes, by name

	Groups    map[string]netsim.HostSet // the hosts of each group
	Workloads []string                  // the kind of workload of each of the plan's first scripts, or ""; nil in a replay

	hosts []checkers.Host
	code  userCode
}

// Run generates a plan for the scenario and runs it. An error means that the scenario, its extensions or the settings are wrong, or that a
// job needs a pretrained model that this machine cannot run; anything else that happens during the run is reported in the
// outcome. If the run hangs, the stuck goroutine uses a core until the program exits: see results.Problem.Hung.
func Run(s Scenario, set Settings) (*Outcome, error) { return run(s, set, nil) }

func run(s Scenario, set Settings, p *PlanFile) (*Outcome, error) {
	m := startMeter()
	stop := set.Stop
	set.Stop = stopAtLimits(set, m.started)
	var plan *sim.Plan
	var jobs []sim.JobResult
	var bound uint64
	if p != nil {
		plan, jobs, bound = &p.Plan, p.Jobs, p.Bound
	}
	err := CheckExec(s)
	if err != nil {
		return nil, err
	}
	b, err := prepare(s, set, plan, jobs)
	if err != nil {
		return nil, err
	}
	err = b.checkData(p)
	if err != nil {
		return nil, err
	}
	kind := set.Device
	if kind == "" {
		kind = "cpu"
	}
	dev, err := openDevice(kind, device.Options{Kernels: b.kernels, Say: set.Say, Variant: set.Variant, Adapter: set.Adapter})
	if err != nil {
		return nil, fmt.Errorf("--device %s: %w", kind, err)
	}
	defer dev.Close()
	compute := runner.New(dev)
	compute.Kernels = b.kernels
	refs, err := b.equip(compute, stop)
	if err != nil {
		return nil, err
	}
	var w *sim.World
	var res *sim.Result
	if slices.ContainsFunc(b.config.Plan.Faults, isTriggered) {
		w, res, err = b.rehearse()
		if err != nil {
			return nil, err
		}
	}
	if res != nil && res.Problem.Code != sim.Hung { // a rehearsal that hangs stands for the run
		b, err = prepareRehearsed(s, set, plan, slices.Concat(jobs, res.Jobs), res.Ledger)
		if err == nil {
			err = b.checkData(p)
		}
		if err != nil {
			return nil, err
		}
		refs, err = b.equip(compute, stop)
		if err != nil {
			return nil, err
		}
	}
	if res == nil || b.rehearsal != nil {
		w, res, err = b.execute()
		if err != nil {
			return nil, err
		}
	}
	if err := compute.Kernels.Err(); err != nil {
		return nil, err
	}
	if err := compute.Err(); err != nil {
		return nil, noModel{err}
	}
	if res.Problem.Code == sim.Hung {
		b.config.Checkers = nil // the stuck call may still be changing them
	} else {
		b.countMerges(res.Ledger)
	}
	out := &Outcome{Result: res, World: w, Evidence: b.withNodeLog(evidence(b.config.Checkers)), hosts: b.truth.Hosts}
	out.code = userCodeOf(&s, set)
	out.Groups = b.layout.groups()
	if p == nil {
		out.Workloads = b.workloadOfEachScript()
	}
	out.Record = b.record(res, m)
	addBytesStored(&out.Record, w)
	b.addScriptVerdicts(&out.Record, res, w)
	out.Record.Idle = b.idleParts(res, out.Record.Verdicts)
	b.addMix(&out.Record)
	b.adviseOnRules(&out.Record)
	addDevice(&out.Record, kind, dev.Info(), compute.Stats())
	if set.Workers > 0 && res.Broke != "" {
		out.Record.Warnings = append(out.Record.Warnings, "workers finished the window in which the run broke: its digest is reproducible only with --workers "+fmt.Sprint(set.Workers))
	}
	if set.Brief && out.Record.Grade().Outcome == results.Pass {
		return out, nil
	}
	file := PlanFile{Scenario: b.planScenario(), Settings: b.planSettings(), Data: b.data.hashes, Plan: b.config.Plan, Jobs: slices.Concat(res.Jobs, refs.recorded()), Bound: bound}
	if p != nil {
		file.LuckAt = p.LuckAt
	}
	out.Plan, err = file.Bytes()
	if err != nil {
		return nil, err
	}
	sum := sha256.Sum256(out.Plan)
	out.Record.Plan = results.File{Name: "plan.yaml", SHA256: hex.EncodeToString(sum[:])}
	return out, nil
}

func (b *builder) workloadOfEachScript() (kinds []string) {
	for _, s := range b.config.Plan.Scripts {
		if isProbe(s) { // these come first
			kinds = append(kinds, "")
		}
	}
	for i, scripts := range b.drawn.byWorkload {
		kinds = append(kinds, slices.Repeat([]string{b.scenario.Work[i].Kind()}, len(scripts))...)
	}
	return kinds
}

// checkData opens the data files of a plan, which may be nil, and compares their hashes with those that it records.
func (b *builder) checkData(p *PlanFile) error {
	if p == nil {
		return nil
	}
	for _, file := range slices.Sorted(maps.Keys(p.Data)) {
		sum := p.Data[file]
		if _, err := b.data.open(file); err != nil {
			return fmt.Errorf("data of the plan: %w", err)
		}
		if b.data.hashes[file] != sum {
			return fmt.Errorf("data of the plan: %s is not the file that the run read (SHA-256 %s, expected %s)", file, b.data.hashes[file], sum)
		}
	}
	return nil
}

// equip gives a prepared run its compiled nodes, its compute runner and its watchdog's limit. stop is for external nodes.
func (b *builder) equip(compute *runner.Runner, stop func() string) (refs *references, err error) {
	err = b.loadReleases()
	if err != nil {
		return nil, err
	}
	refs = b.useRunner(compute)
	b.hostAgents(compute)
	b.config.HangLimit, err = hangLimit(b.settings.Limits)
	b.limitPrograms(stop)
	return refs, err
}

// seatWatcher is an observer that also wraps the processes. Unlike Settings.Seat, it must leave their behaviour and their
// optional interfaces as they are, so the checkers make no allowance for it.
type seatWatcher interface {
	WatchSeats([]sim.Seat) []sim.Seat
}

// execute runs the simulator.
func (b *builder) execute() (*sim.World, *sim.Result, error) {
	c := b.simConfig()
	if watcher, ok := b.settings.Observe.(seatWatcher); ok {
		c.Seats = watcher.WatchSeats(c.Seats)
	}
	w, res, err := b.simulateWithDeclarations(c)
	if err != nil {
		return nil, nil, err
	}
	return w, res, b.checkRehearsal(res)
}

// Expected reports whether a run had the outcome that its scenario expects, with the reason.
func Expected(o *Outcome) (bool, string) {
	g := o.Record.Grade()
	return results.Decide(o.Record.Result()) == results.Pass, strings.TrimSpace(results.Attribute(g.Name, g.Why))
}

// Check runs a scenario and returns an error, which includes the command to replay it, unless the outcome is the expected
// one. It is meant for use in Go tests.
func Check(s Scenario, set Settings) error {
	o, err := Run(s, set)
	if err != nil {
		return err
	}
	ok, why := Expected(o)
	if ok {
		return nil
	}
	repeat := o.Record.Command()
	if !o.code.isEmpty() { // the command would run without it, and might pass
		repeat = fmt.Sprintf("repeat %s from Go, since lgos-sim lacks this program's code", o.Record.Name())
	}
	return fmt.Errorf("%s: %s; %s", results.Decide(o.Record.Result()), why, repeat)
}

// GCPercent is the garbage collection target for small runs, where memory is cheaper than time: at Go's default of 100,
// collection took a third of a sweep.
const GCPercent = 400

// evidence returns the failure files of the first checker that has any.
func evidence(all []sim.Checker) map[string][]byte {
	for _, c := range all {
		if w, leaves := c.(interface{ Evidence() map[string][]byte }); leaves && w.Evidence() != nil {
			return w.Evidence()
		}
	}
	return nil
}
