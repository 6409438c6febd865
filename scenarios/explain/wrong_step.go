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
	var moments []time.Duration // just before and after the candidate steps begin
	for i := range t.steps {
		if p := &t.steps[i]; s.mayBeWrong(p) && p.at >= int64(low) && p.at < int64(high) {
			moments = append(moments, time.Duration(p.at), time.Duration(p.at)+1)
		}
	}
	slices.Sort(moments)
	moments = slices.Compact(moments)
	for len(moments) > 0 {
		stride := (len(moments) + samplesPerRun - 1) / samplesPerRun
		samples := slices.Clone(x.plan.Plan.Samples)
		for i := stride - 1; i < len(moments); i += stride {
			samples = append(samples, moments[i])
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
			s2.facts = factsOf(o.Result, v)
			s2.resolve(t, x.view)
			*s, r.narrowed, r.Verdict = *s2, true, *v
		}
		if stride == 1 {
			w := s.lastCandidate(t, low, at)
			if w < 0 {
				return -1, nil
			}
			w = s.preferChange(t, w)
			return w, x.findDivergence(r, s, t, w)
		}
		later, _ := slices.BinarySearch(moments, at+1)
		moments = moments[max(0, later-2*stride):later] // the previous sample may have found the host busy
	}
	return -1, nil
}

// lastCandidate returns the last candidate step of an interval, if possible at a host that the violation names, or -1. A sample
// leaves out a host until its step has used its CPU time, and other hosts take steps meanwhile.
func (s *subject) lastCandidate(t *trace, from, to time.Duration) int32 {
	elsewhere := int32(-1)
	for i := int32(len(t.steps)) - 1; i >= 0 && t.steps[i].at >= int64(from); i-- {
		switch p := &t.steps[i]; {
		case p.at >= int64(to) || !s.mayBeWrong(p):
		case slices.Contains(s.hosts, sim.HostID(p.host)):
			return i
		default:
			elsewhere = max(elsewhere, i)
		}
	}
	return elsewhere
}

// preferChange returns the step to blame for a wrong state that first shows after some step. No sample sees a host between steps that
// follow each other at once, so among those it is the last that changed a replica.
func (s *subject) preferChange(t *trace, last int32) int32 {
	for i := last; s.dependsOnState() && i >= 0 && t.timeOf(last)-t.timeOf(i) <= time.Millisecond; i = t.steps[i].before {
		if t.steps[i].changed {
			return i
		}
	}
	return last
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
