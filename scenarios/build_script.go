package scenarios

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

type (
	// Step is a request that one host makes at a fixed time, or a crash, restart, cut or heal.
	Step = script.Step
	// Assertion compares a graph query, an application's view, a step's reply or a metric with expected values.
	Assertion = script.Assertion
)

// lacksView reports whether a release is another build that assertions cannot ask for a view.
func lacksView(r checkers.Release, view string) bool {
	return r.Has(checkers.NoReadOnlyViews) || r.Compiled && r.Schema < script.MinSchema(view)
}

// scriptEnv returns the hosts and spaces to which steps and assertions can refer.
func (b *builder) scriptEnv() *script.Env {
	env := spec.ScriptEnv(&b.scenario)
	env.MetricSources = spec.ScriptEnv(&b.written).MetricSources // an assertion may name a fault that is turned off
	env.Wall0 = wall0
	env.StepsMayFail = spec.ChecksOnlyInvariants(b.settings.Set)
	env.Open = b.data.open
	for i := range env.Spaces {
		env.Spaces[i].ID = b.layout.spaces[i].id
	}
	for i := range b.layout.hosts {
		m := &b.layout.hosts[i]
		h := script.Host{
			ID: m.host, Group: m.group.Name, Seed: m.seed, Identity: m.identity,
			Honest: m.group.Liar == nil, HasRole: m.group.Role != "", Absent: m.absent,
			LacksView: func(life uint32, view string) bool { return lacksView(b.truth.Hosts[i].Booted(life), view) },
			Schema:    func(life uint32) uint8 { return b.truth.Hosts[i].Booted(life).Schema },
		}
		if b.truth != nil { // the builds are chosen after the steps' scripts
			h.NeedsSignIn = slices.ContainsFunc(b.truth.Hosts[i].Releases, func(r checkers.Release) bool {
				return r.Compiled && !r.Has(checkers.NoReadOnlyViews)
			})
		}
		for _, k := range m.spaces {
			if !spec.Nodeless(m.group) {
				h.Spaces = append(h.Spaces, b.layout.spaces[k].name)
			}
		}
		env.Hosts = append(env.Hosts, h)
	}
	return env
}

// stepScripts returns the client scripts of the scenario's steps.
func (b *builder) stepScripts() ([]sim.Script, error) {
	s := &b.scenario
	if len(s.Steps) == 0 {
		return nil, nil
	}
	env := b.scriptEnv()
	if err := script.Validate(env, s.Steps, s.Assert); err != nil {
		return nil, err
	}
	steps, assertions, err := script.Place(env, s.Steps, s.Assert)
	if err != nil {
		return nil, err
	}
	s.Assert = script.Pin(assertions, steps)
	return script.Scripts(env, steps)
}

// planScript adds to a plan the clients that assertions need, and the fault windows of steps.
func (b *builder) planScript(p *sim.Plan) error {
	s := &b.scenario
	if len(s.Steps)+len(s.Assert) == 0 {
		return nil
	}
	env := b.scriptEnv()
	p.Scripts = slices.Concat(p.Scripts, script.Readers(env, p.Scripts, s.Assert))
	windows, err := script.Windows(env, s.Steps)
	p.Faults = append(p.Faults, windows...)
	return err
}

// addScript prepares the plan's steps and the scenario's assertions, if there are any.
func (b *builder) addScript() (err error) {
	plan := &b.config.Plan
	if len(b.scenario.Assert) == 0 && !slices.ContainsFunc(plan.Scripts, func(s sim.Script) bool { return script.Owns(s.Kind) }) {
		return nil
	}
	env := b.scriptEnv()
	for _, w := range plan.Faults { // a shrunk plan has windows, but its scenario has no faults
		env.MetricSources = append(env.MetricSources, w.Kind)
	}
	b.script, err = script.NewRun(env, plan, b.countedAssertions())
	if err != nil {
		return err
	}
	b.config.Probe = b.script.Probe
	meter := b.script.NewMeter(b.config.Checkers)
	if meter != nil {
		b.config.Checkers = append(b.config.Checkers, meter)
	}
	return nil
}

// addScriptVerdicts adds the verdicts on steps and assertions to a record. They come last, because assertions read the
// record's metrics.
func (b *builder) addScriptVerdicts(r *results.Record, res *sim.Result, end sim.View) {
	r.Verdicts = slices.DeleteFunc(r.Verdicts, func(v results.Verdict) bool { return v.Checker == script.MeterName })
	if b.script == nil || res.Problem.Code == sim.Hung {
		return
	}
	measures := b.measuredDelays()
	b.script.ShowSlowWork(b.settings.Observe, measures, time.Duration(r.Virtual))
	verdicts := b.countedVerdicts(b.script.Verdicts(r, measures, end))
	cut := r.Cut != "" || r.Broke != ""
	r.Warnings = append(r.Warnings, b.script.Warnings(cut, end)...)
	if !cut {
		r.Warnings = append(r.Warnings, b.undrawnCheaterWarning(res.Ledger)...)
	}
	for _, v := range verdicts {
		if v.Outcome == results.Vacuous && v.Waived == "" {
			v.Waived = vacuityWaiver(&b.scenario, sim.Verdict{Checker: v.Checker})
		}
		r.Verdicts = append(r.Verdicts, v)
		if v.Waived != "" || results.Worse(r.Outcome, v.Outcome) == r.Outcome {
			continue
		}
		r.Outcome, r.Why, r.Problem = v.Outcome, results.Attribute(v.Checker, v.Why), results.Problem{}
		if v.Outcome == results.Fail {
			res.Outcome = sim.Fail
		}
	}
}
