package search

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/shrunk"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// present lists the hosts that take part.
func present(p *scenarios.PlanFile) (hosts []sim.HostID) {
	for h := range sim.HostID(p.Settings.Nodes) {
		if p.Settings.Hosts.IsZero() || p.Settings.Hosts.Has(h+1) {
			hosts = append(hosts, h+1)
		}
	}
	return hosts
}

// servers finds the signaling services and relays that take part. They are never removed, because a correct node fails
// without them.
func servers(p *scenarios.PlanFile) (hosts netsim.HostSet) {
	stage, err := p.Stage()
	if err != nil {
		return hosts // no candidate will run either
	}
	for i, h := range stage.Hosts {
		if h.Nodeless && !h.Absent {
			hosts.Add(sim.HostID(i + 1))
		}
	}
	return hosts
}

// keepHosts removes all nodes but the given ones, or returns nil if too few remain, or none of a lasting fault. Another
// window is dropped once all its hosts are gone, and is otherwise left unchanged, because its random stream
// depends on its text.
func keepHosts(p *scenarios.PlanFile, hosts, servers netsim.HostSet) *scenarios.PlanFile {
	if hosts.Len() < fewestHosts {
		return nil
	}
	for h := range servers.All() {
		hosts.Add(h)
	}
	for _, w := range p.Plan.Faults { // an absent host would stand in for its lasting fault, and hide the cause
		faulty := slices.DeleteFunc(present(p), func(h sim.HostID) bool { return !w.Lasting.Has(h) })
		if len(faulty) > 0 && !slices.ContainsFunc(faulty, hosts.Has) {
			return nil
		}
	}
	q := *p
	q.Settings.Hosts = hosts
	q.Plan.Scripts = slices.DeleteFunc(slices.Clone(p.Plan.Scripts), func(s sim.Script) bool { return !hosts.Has(s.Host) })
	q.Plan.Faults = slices.DeleteFunc(slices.Clone(p.Plan.Faults), func(w sim.Window) bool {
		gone := func(set netsim.HostSet) bool { return hosts.Without(set).Len() == hosts.Len() }
		return w.Trigger != nil && gone(w.Trigger.Hosts) || slices.ContainsFunc(w.Args, func(a sim.Arg) bool {
			set, ok := hostsOf(a)
			return ok && gone(set)
		})
	})
	return dropBrokenTrace(p, &q)
}

// hostsOf parses an argument that is a set of hosts.
func hostsOf(a sim.Arg) (netsim.HostSet, bool) {
	if a.Name != "hosts" && a.Name != "from" && a.Name != "to" {
		return netsim.HostSet{}, false
	}
	set, err := netsim.ParseHosts(a.Value)
	return set, err == nil
}

// dropBrokenTrace removes an editing trace's expected text from q if q has lost one of the trace's authors.
func dropBrokenTrace(p, q *scenarios.PlanFile) *scenarios.PlanFile {
	writers := func(p *scenarios.PlanFile) (n int) {
		for i := range p.Plan.Scripts {
			if p.Plan.Scripts[i].Kind == (&workload.Trace{}).Kind() {
				n++
			}
		}
		return n
	}
	if writers(p) != writers(q) {
		q.Scenario.Work = nil
	}
	return q
}

// withoutGenerators removes the parts of the scenario that only generate plans. An editing trace stays, because it
// holds the expected text.
func withoutGenerators(p *scenarios.PlanFile) *scenarios.PlanFile {
	q := *p
	s := &q.Scenario
	s.Durable = max(p.Scenario.LeastDurable(), noShare)
	s.Faults, s.Steps = nil, nil
	s.Work = slices.DeleteFunc(slices.Clone(s.Work), func(w scenarios.Work) bool {
		_, text := w.Spec.(*workload.Trace)
		return !text
	})
	q.Settings.Set = maps.Clone(p.Settings.Set)
	maps.DeleteFunc(q.Settings.Set, func(key, _ string) bool { return key != "store" && key != spec.ChecksKey })
	return &q
}

// keepEntries keeps some of the scripts and fault windows, indexed in that order.
func keepEntries(p *scenarios.PlanFile, kept []int) *scenarios.PlanFile {
	q := *p
	q.Plan.Scripts, q.Plan.Faults = nil, nil
	for _, i := range kept {
		if n := len(p.Plan.Scripts); i < n {
			q.Plan.Scripts = append(q.Plan.Scripts, p.Plan.Scripts[i])
		} else {
			q.Plan.Faults = append(q.Plan.Faults, p.Plan.Faults[i-n])
		}
	}
	return dropBrokenTrace(p, &q)
}

// action is one scheduled time of a script.
type action struct{ script, nth int }

// actions lists the actions of the scripts that make more than one request.
func actions(p *scenarios.PlanFile) (list []action) {
	for i := range p.Plan.Scripts {
		if n := len(times(&p.Plan.Scripts[i])); shrunk.RequestsIn(&p.Plan.Scripts[i]) > 1 {
			for k := range n {
				list = append(list, action{i, k})
			}
		}
	}
	return list
}

func keepActions(p *scenarios.PlanFile, kept []int) *scenarios.PlanFile {
	all := actions(p)
	left := map[action]bool{}
	touched := map[int]bool{}
	for _, d := range all {
		touched[d.script] = true
	}
	for _, i := range kept {
		left[all[i]] = true
	}
	return editTimes(p, func(script int, list []string) (out []string) {
		if !touched[script] {
			return list
		}
		for k, t := range list {
			if left[action{script, k}] {
				out = append(out, t)
			}
		}
		return out
	})
}

func times(s *sim.Script) []string {
	for _, a := range s.Args {
		if a.Name == "times" {
			return strings.Fields(a.Value)
		}
	}
	return nil
}

// editTimes edits the scheduled times of every script.
func editTimes(p *scenarios.PlanFile, edit func(script int, list []string) []string) *scenarios.PlanFile {
	q := *p
	q.Plan.Scripts = slices.Clone(p.Plan.Scripts)
	for i := range q.Plan.Scripts {
		s := &q.Plan.Scripts[i]
		s.Args = slices.Clone(s.Args)
		for k := range s.Args {
			if s.Args[k].Name == "times" {
				s.Args[k].Value = strings.Join(edit(i, strings.Fields(s.Args[k].Value)), " ")
			}
		}
	}
	return &q
}

// limitTrace replays at most limit edits of an editing trace. It returns nil if that shortens nothing.
func limitTrace(p *scenarios.PlanFile, limit int) *scenarios.PlanFile {
	q := *p
	q.Scenario.Work = slices.Clone(p.Scenario.Work)
	for i := range q.Scenario.Work {
		if t, ok := q.Scenario.Work[i].Spec.(*workload.Trace); ok {
			if t.Limit > 0 && t.Limit <= limit {
				return nil
			}
			shorter := *t
			shorter.Limit = limit
			q.Scenario.Work[i].Spec = &shorter
		}
	}
	q.Plan.Scripts = slices.Clone(p.Plan.Scripts)
	found := false
	for i := range q.Plan.Scripts {
		s := &q.Plan.Scripts[i]
		s.Args = slices.Clone(s.Args)
		for k := range s.Args {
			if a := &s.Args[k]; a.Name == "limit" {
				if was, err := strconv.Atoi(a.Value); err != nil || was > 0 && was <= limit {
					return nil
				}
				a.Value, found = strconv.Itoa(limit), true
			}
		}
	}
	if !found {
		return nil
	}
	return &q
}

func keepSamples(p *scenarios.PlanFile, kept []int) *scenarios.PlanFile {
	q := *p
	q.Plan.Samples = nil
	for _, i := range kept {
		q.Plan.Samples = append(q.Plan.Samples, p.Plan.Samples[i])
	}
	return &q
}

// earlierCalm starts the quiescent period within a second of the last request or fault window, and never later than
// before.
func earlierCalm(p *scenarios.PlanFile) *scenarios.PlanFile {
	last := workloadStart
	for i := range p.Plan.Scripts {
		if p.Plan.Scripts[i].Kind == (&workload.Trace{}).Kind() {
			return nil // a trace has no scheduled times
		}
		for _, text := range times(&p.Plan.Scripts[i]) {
			if t, err := time.ParseDuration(text); err == nil {
				last = max(last, t)
			}
		}
	}
	for _, w := range p.Plan.Faults {
		last = max(last, w.End)
	}
	q := *p
	q.Plan.Calm = min(p.Plan.Calm, (last + time.Second).Truncate(time.Second/2))
	return withEarliestEnd(&q)
}

// withEarliestEnd ends a plan as early as the checkers allow, or returns nil if the plan is not valid.
func withEarliestEnd(p *scenarios.PlanFile) *scenarios.PlanFile {
	plan, err := p.Settled()
	if err != nil {
		return nil
	}
	q := *p
	q.Plan = plan
	return &q
}

// sizeOf measures a plan.
func sizeOf(p *scenarios.PlanFile) Size {
	size := Size{Hosts: len(present(p)), Windows: len(p.Plan.Faults), Virtual: p.Plan.End.Seconds()}
	size.Entries = size.Windows + len(p.Plan.Scripts)
	size.Requests, size.Liars, size.Spaces = shrunk.Requests(p), p.Liars(), len(p.Scenario.Spaces)
	return size
}
