package scenarios

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// Gap is idle time that is inserted into a run.
type Gap = spec.Gap

// insertGaps postpones a plan's scripts, fault windows and quiescent period by the scenario's gaps. Their order stays the same.
func (b *builder) insertGaps(p *sim.Plan) (err error) {
	if len(b.scenario.Gaps) == 0 {
		return nil
	}
	postpone := func(at time.Duration) time.Duration { return spec.AfterGaps(&b.scenario, at) }
	p.Calm = postpone(p.Calm)
	p.Faults = fault.Reschedule(p.Faults, postpone)
	p.Scripts, err = workload.Reschedule(p.Scripts, postpone)
	return err
}

// planSamples adds the sample times to a plan. They are regular, except in gaps and in the part of a tail that follows the
// usual quiescent period.
func (b *builder) planSamples(p *sim.Plan) error {
	s := &b.scenario
	settled := p.Calm + b.settlingTime(p)
	regular := settled
	for _, g := range s.Gaps {
		begin := spec.AfterGaps(s, g.At)
		p.Samples = append(p.Samples, idleSamples(begin, begin+g.Length, s.Sample)...)
		p.Samples = append(p.Samples, begin+g.Length)
		regular -= g.Length
	}
	err := spec.CheckSamples(s, regular)
	if err != nil {
		return err
	}
	for at := s.Sample; at < regular; at += s.Sample {
		p.Samples = append(p.Samples, spec.AfterGaps(s, at))
	}
	p.Samples = append(p.Samples, idleSamples(settled, p.End, s.Sample)...)
	slices.Sort(p.Samples)
	return nil
}

// idleSamples returns times between begin and end whose distance from begin doubles, so that an idle day needs few.
func idleSamples(begin, end, first time.Duration) (times []time.Duration) {
	for after := first; begin+after < end; after *= 2 {
		times = append(times, begin+after)
	}
	return times
}
