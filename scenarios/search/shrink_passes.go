package search

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/shrunk"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// passes applies all reductions until the plan stops changing. Those that speed up runs most come first: whole kinds,
// spaces, hosts, entries and requests, then the network and the times.
func (s *shrinker) passes() {
	s.servers = servers(s.cur)
	s.adopt("removing the generators", s.withoutOtherExpectations(withoutGenerators(s.cur)))
	s.pinBound()
	for before := [32]byte{}; before != keyOf(s.cur) && !s.out.Spent; {
		before = keyOf(s.cur)
		for s.adoptAny("removing a kind of fault or script", withoutKinds(s.cur)) {
		}
		for s.adoptAny("shortening the tail", shorterTails(s.cur)) {
		}
		for !s.scripted() && s.adoptAny("shortening idle time", shorterIdleTimes(s.cur)) {
		}
		s.minimize("removing spaces", len(s.cur.Scenario.Spaces), s.keepSpaces)
		s.adoptAny("keeping only a few hosts", s.smallSubsets())
		s.removeHosts()
		s.minimize("removing scripts and faults", len(s.cur.Plan.Scripts)+len(s.cur.Plan.Faults), keepEntries)
		s.simplifyNumbers(harsher)
		s.minimize("removing requests", len(actions(s.cur)), keepActions)
		for s.adoptAny("replacing other builds", withFewerBuilds(s.cur)) {
		}
		for s.adoptAny("simplifying the setup", simplerSetups(s.cur)) {
		}
		for s.adoptAny("shortening fault windows", shorterWindows(s.cur)) {
		}
		s.simplifyNumbers(milder)
		s.adoptAny("removing all samples", []*scenarios.PlanFile{keepSamples(s.cur, nil)})
		s.minimize("removing samples", len(s.cur.Plan.Samples), keepSamples)
		for s.adoptAny("ending earlier", s.earlierEnds()) {
		}
	}
}

// adoptAny keeps the first candidate that still fails, and reports whether there was one.
func (s *shrinker) adoptAny(doing string, list []*scenarios.PlanFile) bool {
	held, _ := s.adoptFirst(doing, list)
	return held >= 0
}

// minimize applies delta debugging to n items. edit builds the plan that keeps a subset of them.
func (s *shrinker) minimize(doing string, n int, edit func(p *scenarios.PlanFile, kept []int) *scenarios.PlanFile) {
	from := s.cur
	minimize(n, func(parts [][]int) (int, bool) {
		list := make([]*scenarios.PlanFile, len(parts))
		for i, part := range parts {
			list[i] = edit(from, part)
		}
		held, ok := s.adoptFirst(doing, list)
		return held, ok || !s.out.Spent
	})
}

// removableHosts lists the hosts that may be removed.
func (s *shrinker) removableHosts() []sim.HostID {
	return slices.DeleteFunc(present(s.cur), s.servers.Has)
}

// removeHosts removes hosts, with their scripts and faults.
func (s *shrinker) removeHosts() {
	all := s.removableHosts()
	s.minimize("removing hosts", len(all), func(p *scenarios.PlanFile, kept []int) *scenarios.PlanFile {
		var hosts netsim.HostSet
		for _, i := range kept {
			hosts.Add(all[i])
		}
		return keepHosts(p, hosts, s.servers)
	})
}

// smallSubsets returns plans with growing numbers of hosts, starting with the hosts of the violation. Small runs are
// fast, and often suffice.
func (s *shrinker) smallSubsets() (list []*scenarios.PlanFile) {
	all := s.removableHosts()
	var order []sim.HostID
	for _, h := range s.violation.Hosts {
		if slices.Contains(all, sim.HostID(h)) {
			order = append(order, sim.HostID(h))
		}
	}
	least := max(fewestHosts, len(order))
	for _, h := range all {
		if !slices.Contains(order, h) {
			order = append(order, h)
		}
	}
	for n := least; n <= len(order)*2/3; n = n*3/2 + 1 {
		list = append(list, keepHosts(s.cur, netsim.Hosts(order[:n]...), s.servers))
	}
	return list
}

// fewestHosts is the smallest network in which a correct node passes: durability needs receipts from two other hosts.
const fewestHosts = 3

// withoutKinds returns the plan without any fault, and without each kind of fault or script in turn.
func withoutKinds(p *scenarios.PlanFile) (list []*scenarios.PlanFile) {
	if len(p.Plan.Faults) > 0 {
		q := *p
		q.Plan.Faults = nil
		list = append(list, &q)
	}
	var faults, scripts []string
	for i := range p.Plan.Faults {
		faults = append(faults, p.Plan.Faults[i].Kind)
	}
	for i := range p.Plan.Scripts {
		scripts = append(scripts, p.Plan.Scripts[i].Kind)
	}
	slices.Sort(faults)
	slices.Sort(scripts)
	for _, k := range slices.Compact(faults) {
		q := *p
		q.Plan.Faults = slices.DeleteFunc(slices.Clone(p.Plan.Faults), func(w sim.Window) bool { return w.Kind == k })
		list = append(list, &q)
	}
	for _, k := range slices.Compact(scripts) {
		q := *p
		q.Plan.Scripts = slices.DeleteFunc(slices.Clone(p.Plan.Scripts), func(s sim.Script) bool { return s.Kind == k })
		list = append(list, dropBrokenTrace(p, &q))
	}
	return list
}

// plainLatency is the latency of the fixed network that replaces a more complex one.
const plainLatency = 40 * time.Millisecond

// simplerSetups returns plans with a simpler network, the newest node release, honest nodes in place of Byzantine ones,
// default node settings, a shorter rollout, or a shorter editing trace.
func simplerSetups(p *scenarios.PlanFile) (list []*scenarios.PlanFile) {
	edit := func(change func(s *scenarios.Scenario)) {
		q := *p
		q.Scenario.Groups = slices.Clone(p.Scenario.Groups)
		change(&q.Scenario)
		if q.Scenario.Network != p.Scenario.Network {
			list = append(list, withEarliestEnd(&q))
			return
		}
		list = append(list, &q)
	}
	if p.LuckAt.Luck != 0 {
		q := *p
		q.LuckAt = sim.Perturb{}
		list = append(list, &q)
	}
	if len(p.Scenario.Work) == 0 { // the authors of an editing trace are placed according to the network
		edit(func(s *scenarios.Scenario) { s.Network = scenarios.Network{Kind: "fixed", Latency: plainLatency} })
	}
	edit(func(s *scenarios.Scenario) {
		n := &s.Network
		n.Jitter, n.JitterTime, n.Loss, n.Duplicate, n.Reorder = 0, 0, 0, 0, 0
		removeCongestion(s)
		spec.RemoveRates(s)
	})
	edit(func(s *scenarios.Scenario) { s.Network.Loss, s.Network.Duplicate, s.Network.Reorder = 0, 0, 0 })
	edit(func(s *scenarios.Scenario) { s.Network.Jitter, s.Network.JitterTime = 0, 0 })
	edit(spec.RemoveRates)
	edit(removeCongestion)
	edit(func(s *scenarios.Scenario) {
		for i := range s.Groups {
			s.Groups[i].Kernel, s.Groups[i].Then = 0, 0
		}
	})
	for i := range p.Scenario.Groups {
		edit(func(s *scenarios.Scenario) { s.Groups[i].Liar = nil })
	}
	edit(func(s *scenarios.Scenario) { s.Node, s.Disk = scenarios.Node{Kernel: s.Node.Kernel}, scenarios.Disk{} })
	for i, f := range spec.LimitFields(&p.Scenario.Node.Limits) {
		if *f.Value != 0 {
			edit(func(s *scenarios.Scenario) { *spec.LimitFields(&s.Node.Limits)[i].Value = 0 })
		}
	}
	if r := p.Scenario.Rollout; r != nil {
		edit(func(s *scenarios.Scenario) { s.Rollout = nil })
		for i := range r.Publish {
			shorter := *r
			shorter.Publish = slices.Delete(slices.Clone(r.Publish), i, i+1)
			edit(func(s *scenarios.Scenario) { s.Rollout = &shorter })
		}
	}
	for limit := 4; limit <= 1024; limit *= 4 {
		list = append(list, limitTrace(p, limit))
	}
	return list
}

// simplerTriggers returns triggers that make a window's fault begin at an earlier event, or last half as long.
func simplerTriggers(w sim.Window) (list []sim.Trigger) {
	if w.Trigger == nil {
		return nil
	}
	first, earlier, shorter := *w.Trigger, *w.Trigger, *w.Trigger
	first.Nth = 1
	earlier.Nth = max(1, earlier.Nth/2)
	if shorter.Length > time.Second {
		shorter.Length = (min(shorter.Length, w.End-w.Begin) / 2).Truncate(time.Millisecond)
	}
	return []sim.Trigger{first, earlier, shorter}
}

// shorterWindows returns plans with one fault window halved from either end, with a simpler trigger, or without the removed
// hosts in its arguments.
func shorterWindows(p *scenarios.PlanFile) (list []*scenarios.PlanFile) {
	edit := func(i int, change func(w *sim.Window)) {
		q := *p
		q.Plan.Faults = slices.Clone(p.Plan.Faults)
		change(&q.Plan.Faults[i])
		list = append(list, &q)
	}
	for i, w := range p.Plan.Faults {
		for _, t := range simplerTriggers(w) {
			edit(i, func(w *sim.Window) { w.Trigger = &t })
		}
		if length := (w.End - w.Begin).Truncate(time.Millisecond); length > time.Second {
			edit(i, func(w *sim.Window) { w.End = w.Begin + length/2 })
			edit(i, func(w *sim.Window) { w.Begin = w.End - length/2 })
		}
		edit(i, func(w *sim.Window) {
			w.Args = slices.Clone(w.Args)
			for k, a := range w.Args {
				if set, ok := hostsOf(a); ok && !p.Settings.Hosts.IsZero() {
					w.Args[k].Value = set.Without(set.Without(p.Settings.Hosts)).String()
				}
			}
		})
	}
	return list
}

// workloadStart is when clients begin to act; channels are opened before it.
const workloadStart = 2 * time.Second

// earlierEnds returns the candidates that end earlier. The steps of a scripted failure keep their times.
func (s *shrinker) earlierEnds() []*scenarios.PlanFile {
	if s.scripted() {
		return []*scenarios.PlanFile{earlierCalm(s.cur)}
	}
	return earlierEnds(s.cur)
}

// earlierEnds returns a plan in which everything happens in half the time, and the unchanged plan. In both, the
// quiescent period starts right after the last action.
func earlierEnds(p *scenarios.PlanFile) (list []*scenarios.PlanFile) {
	nearer := func(t time.Duration) time.Duration {
		if t <= workloadStart {
			return t
		}
		return (workloadStart + (t-workloadStart)/2).Truncate(time.Millisecond)
	}
	q := editTimes(p, func(_ int, list []string) (out []string) {
		for _, text := range list {
			if t, err := time.ParseDuration(text); err == nil {
				text = nearer(t).String()
			}
			out = append(out, text)
		}
		return out
	})
	q.Plan.Faults = slices.Clone(p.Plan.Faults)
	for i := range q.Plan.Faults {
		w := &q.Plan.Faults[i]
		length := w.End - w.Begin
		w.Begin = nearer(w.Begin)
		w.End = w.Begin + length
		w.Args = slices.Clone(w.Args)
		for k, a := range w.Args {
			at, err := time.ParseDuration(a.Value)
			if a.Name == "backup" && err == nil {
				w.Args[k].Value = nearer(at).String()
			}
		}
	}
	return []*scenarios.PlanFile{earlierCalm(q), earlierCalm(p)}
}

// withWaivers prepares a shrunk plan to pass once its bug is fixed. It waives the checkers that may have nothing left
// to check, and drops the required share of durable requests unless that is what fails.
func (s *shrinker) withWaivers(p *scenarios.PlanFile, out *Shrunk) *scenarios.PlanFile {
	q := *p
	q.Scenario.About = shrunk.About(out.Why)
	q.Scenario.Waive = slices.DeleteFunc(slices.Clone(q.Scenario.Waive), func(w scenarios.Waiver) bool { return w.Property == "" })
	q.Bound = out.Record.Bound
	if s.violation.Symptom != results.Shortfall {
		q.Scenario.Durable, q.Scenario.DurableWhy = noShare, "the plan was shrunk for another failure"
	}
	for _, v := range out.Record.Verdicts {
		if v.Outcome != results.Pass {
			q.Scenario.Waive = append(q.Scenario.Waive, spec.ShrunkWaiver(v.Checker, s.kind.Checker))
		}
	}
	return &q
}

// noShare is a required share that is too small to matter. Zero would select the default.
const noShare = 1e-12

func removeCongestion(s *scenarios.Scenario) {
	s.Network.Congestion, s.Network.KeepWindow, s.Network.Unreliable = false, false, ""
}
