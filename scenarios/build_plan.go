package scenarios

import (
	"cmp"
	"errors"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// plan generates everything that will happen: client scripts, fault windows and sample times.
func (b *builder) plan(seed sim.Seed, net *netsim.Network) (sim.Plan, error) {
	s := &b.scenario
	p := sim.Plan{Calm: s.Duration}
	scripts, err := b.scripts(seed)
	if _, stopped := errors.AsType[Stopped](err); stopped {
		return p, err
	}
	p.Scripts = scripts
	errs := []error{err}
	groups := b.layout.groups()
	for _, g := range s.Groups {
		if _, hasHosts := groups[g.Name]; !hasHosts {
			groups[g.Name] = netsim.HostSet{} // a fault may still name it
		}
	}
	for k, f := range s.Faults {
		i := b.position.Faults[k]
		env := fault.DrawEnv{Hosts: len(b.layout.hosts), Calm: s.Duration, Groups: groups, Site: net.Site}
		if fault.Lasts(f.Spec) {
			env.Spare = b.layout.serverHosts()
		}
		windows, err := fault.Windows(f.Spec, env, seed.Stream(fmt.Sprintf("fault/%d", i)))
		err = cmp.Or(err, checkTriggers(windows))
		if err != nil {
			errs = append(errs, fmt.Errorf("faults[%d] (%s): %w", i, f.Kind(), err))
		}
		for _, w := range windows {
			p.Calm = max(p.Calm, w.End)
		}
		if p.Faults = append(p.Faults, windows...); len(p.Faults) > spec.MaxWindows {
			return p, fmt.Errorf("faults: faults[%d] brings the total to %d windows, over the limit of %d", i, len(p.Faults), spec.MaxWindows)
		}
		if err := checkStop(&b.settings); err != nil {
			return p, err
		}
	}
	if err := errors.Join(errs...); err != nil {
		return p, err
	}
	err = b.planScript(&p)
	if err != nil {
		return p, err
	}
	err = b.planCore(&p)
	if err != nil {
		return p, err
	}
	err = b.insertGaps(&p)
	if err != nil {
		return p, err
	}
	b.truth.Faults, b.truth.Calm = p.Faults, p.Calm
	p.End = p.Calm + b.quiescence(&p)
	err = b.planSamples(&p)
	return p, err
}

// drawnScripts holds the generated client scripts.
type drawnScripts struct {
	all        []sim.Script
	byWorkload [][]sim.Script
}

// scripts generates the scripts of the workloads and the steps, once.
func (b *builder) scripts(seed sim.Seed) ([]sim.Script, error) {
	if b.drawn != nil {
		return b.drawn.all, nil
	}
	s, d := &b.scenario, &drawnScripts{}
	env := workload.Env{Duration: s.Duration, Groups: b.layout.workloadHosts(), Open: b.data.open, Stop: func() error { return checkStop(&b.settings) }}
	for _, g := range s.Groups {
		if _, hasHosts := env.Groups[g.Name]; !hasHosts && spec.IsEmpty(g) {
			env.Groups[g.Name] = nil // a workload may still name it
		}
	}
	env.Spaces = map[string][32]byte{}
	for _, space := range b.layout.spaces {
		env.Spaces[space.name] = space.id
	}
	env.Kernels = b.kernels
	env.EarlyFault = spec.HasEarlyFault(s)
	env.Checkpoints = b.mayHaveCheckpoints()
	var errs []error
	for k, w := range s.Work {
		i := b.position.Work[k]
		scripts, err := w.Scripts(&env, seed.Stream(fmt.Sprintf("work/%d", i)))
		if fault := b.kernels.Err(); fault != nil {
			return nil, fault
		}
		if _, stopped := errors.AsType[Stopped](err); stopped {
			return nil, err
		} else if err != nil {
			errs = append(errs, fmt.Errorf("work[%d] (%s): %w", i, w.Kind(), err))
		}
		if s.Searchable {
			workload.MakeSearchable(scripts)
		}
		d.all, d.byWorkload = append(d.all, scripts...), append(d.byWorkload, scripts)
	}
	steps, err := b.stepScripts()
	d.all, b.drawn = append(d.all, steps...), d
	return d.all, errors.Join(append(errs, err)...)
}

// newClient creates the client for a script. A trace writer also receives its recording.
func (b *builder) newClient(s sim.Script) (sim.Person, error) {
	if script.Owns(s.Kind) {
		return b.script.NewClient(s)
	}
	if isProbe(s) {
		return b.newProbe(s)
	}
	p, err := b.clientOf(s)
	b.keepHistory(p)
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
