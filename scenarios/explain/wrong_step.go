package explain

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// samplesPerRun limits the samples that one rerun adds in the search for the first wrong step.
const samplesPerRun = 256

// findWrongStep returns the step in which the violation happened, or -1 if there is none, as for an omission. If the
// checker found it in a state sample, it reruns with more samples, ever closer to the step. Samples do not affect
// hosts.
func (x *explainer) findWrongStep(r *Report, s *subject, t *trace) (int32, error) {
	if s.symptom == results.Shortfall || isScripted(s.checker) {
		return -1, nil // no single step is at fault
	}
	if s.event != nil {
		i := t.findStep(*s.event, s.hosts)
		if i >= 0 && len(s.hosts) == 0 { // a checker without properties names only the event
			s.hosts = []sim.HostID{sim.HostID(t.steps[i].host)}
		}
		return i, nil
	}
	end := s.at == time.Duration(x.rec.Virtual)
	if !end && !slices.Contains(x.plan.Plan.Samples, s.at) {
		return -1, nil
	}
	low, high := time.Duration(0), s.at
	for _, at := range x.plan.Plan.Samples {
		if at < s.at {
			low = at
		}
	}
	var wrong []int32 // candidate steps, in order of time
	for i := range t.steps {
		if p := &t.steps[i]; s.mayBeWrong(p) && p.at >= int64(low) && p.at < int64(high) {
			wrong = append(wrong, int32(i))
		}
	}
	for len(wrong) > 0 {
		stride := (len(wrong) + samplesPerRun - 1) / samplesPerRun
		samples := slices.Clone(x.plan.Plan.Samples)
		for i := stride - 1; i < len(wrong); i += stride {
			samples = append(samples, time.Duration(t.steps[wrong[i]].at)+1)
		}
		slices.Sort(samples)
		x.opts.Say("running again with more samples")
		o, err := x.rerun(nil, slices.Compact(samples), nil)
		if err != nil {
			return -1, err
		}
		v := x.earliest(&o.Record)
		if v == nil || time.Duration(v.At) > s.at || time.Duration(v.At) == s.at && (end || stride == 1) && !r.narrowed {
			return -1, nil // an omission, not a wrong step
		}
		at := time.Duration(v.At)
		if at < s.at {
			s2 := subjectOf(v)
			s2.resolve(t, x.view)
			*s, r.narrowed, r.Verdict = *s2, true, *v
		}
		last := 0
		for i, w := range wrong {
			if t.steps[w].at < int64(at) {
				last = i
			}
		}
		if stride == 1 {
			w := wrong[last]
			for i := last; i >= 0 && t.steps[wrong[i]].at == t.steps[w].at; i-- {
				if slices.Contains(s.hosts, sim.HostID(t.steps[wrong[i]].host)) {
					w = wrong[i]
				}
			}
			return w, x.findDivergence(r, s, t, w)
		}
		wrong = wrong[max(0, last-stride+1) : last+1]
	}
	return -1, nil
}

// mayBeWrong reports whether a step may have caused what a sample shows. A host announces changes of its replicas, but not those
// of its caches, queues and connections, and an earlier sample may show the violation at another host.
func (s *subject) mayBeWrong(p *stepRecord) bool { return p.changed || !s.liveness }

// findStep returns the step with a key, or -1. For an event of the world it must be at one of the hosts, if any are
// given.
func (t *trace) findStep(k sim.Key, hosts []sim.HostID) int32 {
	src := int64(k.Src) << 32
	if k.Src != 0 {
		src |= int64(k.N)
	}
	for i := range t.steps {
		if p := &t.steps[i]; p.at == int64(k.At) && p.src == src && (k.Src != 0 || len(hosts) == 0 || slices.Contains(hosts, sim.HostID(p.host))) {
			return int32(i)
		}
	}
	return -1
}
