package main

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/output/traceevent"
	"github.com/lifegraph-os/lgos-sim/internal/run/linkload"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// runForPerfetto executes a traced run, and then adds what only its end shows: the faults, the violations and the links' counters.
func (o *traceOutput) runForPerfetto(t *target, set scenarios.Settings, tracer *scenarios.Tracer) error {
	stage, err := t.stage(set)
	if err != nil {
		return err
	}
	o.hosts = stage.Hosts
	links := linkload.NewOrigins()
	set.Links, o.perfetto.Origins = links, links
	set.ConcurrentCheckers = false // Origins needs each event at once
	outcome, err := t.run(set)
	if err != nil || outcome.Result.Problem.Code == sim.Hung { // the stuck call may still be recording
		return err
	}
	plan, err := outcome.PlanFile()
	if err != nil {
		return err
	}
	hosts := tracer.Hosts
	for i, h := range stage.Hosts {
		if len(tracer.Hosts) == 0 && !h.Absent {
			hosts = append(hosts, sim.HostID(i+1))
		}
	}
	end := outcome.Result.End
	period := traceevent.Period{From: tracer.From, To: min(end, cmp.Or(tracer.To, end))}
	o.perfetto.WriteFaults(activeFaults(outcome, plan.Plan.Calm), period)
	o.perfetto.WriteViolations(outcome.Record.Verdicts, period)
	o.perfetto.WriteLinks(links.Recorder, hosts, period)
	return nil
}

// activeFaults returns the faults that began, with the times at which they ended.
func activeFaults(o *scenarios.Outcome, calm time.Duration) (faults []results.Fault) {
	for i, f := range o.Record.Faults {
		cause := &o.Result.Ledger.Causes[i]
		hasTrigger := slices.ContainsFunc(f.Args, func(a results.Setting) bool { return a.Name == results.TriggerArg })
		if hasTrigger && !cause.Triggered {
			continue
		}
		if cause.Lasting.IsZero() {
			f.End = min(f.End, results.Seconds(calm))
		}
		faults = append(faults, f)
	}
	return faults
}
