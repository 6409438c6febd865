package scenarios

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/remedy"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
)

// Foresee returns the reasons, each with a remedy, why a run would be vacuous or invalid, as far as they show without
// running it. It reports only what is certain.
func Foresee(s Scenario, set Settings) (warnings []string, _ error) {
	b, err := prepare(s, set, nil, nil)
	if err != nil {
		return nil, err
	}
	warn := func(path, outcome, cause, fix string) {
		text := fmt.Sprintf("the run will be %s: %s. Remedy: %s", outcome, cause, fix)
		if doc := spec.Source(&s); doc != nil {
			warnings = append(warnings, yamlfile.Problem{File: doc.File, Line: doc.Line(path), Path: path, What: text}.Error())
		} else {
			warnings = append(warnings, fmt.Sprintf("%s: %s: %s", s.Name, path, text))
		}
	}
	if len(b.written.Work) > 0 && len(b.scenario.Work)+len(b.scenario.Steps) == 0 {
		warn("work", "vacuous", "a 0 or an empty list turns off every workload", "give one of them clients and operations")
	}
	for i, f := range b.scenario.Faults {
		if cause := b.idleFault(f.Kind()); cause != "" {
			_, fix := remedy.Fault(f.Kind())
			warn(fmt.Sprintf("faults[%d]", b.position.Faults[i]), "invalid", f.Kind()+" can have no effect, because "+cause, fix)
		}
	}
	for i, g := range b.scenario.Groups {
		if g.Liar != nil && b.idleStrategy(g.Liar.Kind()) {
			when, fix := remedy.Strategy(g.Liar.Kind())
			warn(fmt.Sprintf("groups[%d].liar", i), "invalid", g.Liar.Kind()+" acts only "+when, fix)
		}
	}
	for i, w := range b.scenario.Work {
		if w.Kind() == "backups" && b.worksOnly("backups", "queries", "across") {
			warn(fmt.Sprintf("work[%d]", b.position.Work[i]), "invalid", "nothing is written that could be backed up", "add a workload that writes")
		}
	}
	for i, e := range b.scenario.Expect {
		name := strings.TrimPrefix(e, "fail ")
		if slices.Contains(spec.CheckerNames(&b.scenario), name) && !b.runsChecker(name) {
			warn(fmt.Sprintf("expect[%d]", i), "vacuous", "the checker "+name+" does not join this run",
				"add what it checks to the scenario, or remove this entry")
		}
	}
	durability := sim.Verdict{Checker: "durability", Outcome: sim.Vacuous}
	if cause := b.tooFewReplicas(); cause != "" && len(b.scenario.Placements) == 0 && b.waiverOf(durability) == "" {
		warn("durable", "vacuous", cause, "add hosts, lower node.receipts, or remove durable")
	}
	return warnings, nil
}

// idleFault returns why a kind of fault cannot have an effect, or "" if it may have one.
func (b *builder) idleFault(kind string) string {
	windows := slices.DeleteFunc(slices.Clone(b.config.Plan.Faults), func(w sim.Window) bool { return w.Kind != kind })
	if len(windows) == 0 {
		return ""
	}
	switch {
	case (kind == "gpu-loss" || kind == "poisoned-model") && b.onlyEdits():
		return "the scenario runs no compute jobs"
	case kind == "nat-rebinding" && b.scenario.Network.NAT == netsim.NATShares{}:
		return "no host is behind a NAT"
	case kind == "newer-disk" && !slices.ContainsFunc(windows, func(w sim.Window) bool { return w.Begin > 0 || isTriggered(w) }):
		return "it begins before the hosts have booted"
	}
	return ""
}

// idleStrategy reports whether the run has Byzantine nodes of a strategy, and lacks what they need in order to act.
func (b *builder) idleStrategy(kind string) bool {
	counts := b.layout.byzantineCounts()
	if counts[kind] == 0 {
		return false
	}
	if slices.ContainsFunc(b.scenario.Groups, forksUnasked) && kind == "equivocator" {
		return false
	}
	switch kind {
	case "equivocator", "twin":
		return !slices.ContainsFunc(b.config.Plan.Scripts, func(s sim.Script) bool {
			liar := b.layout.hosts[s.Host-1].group.Liar
			return liar != nil && liar.Kind() == kind
		})
	case "interceptor", "divider", "downgrader":
		return b.webRTC == nil
	case "lying-worker", "colluder", "copier", "meddler", "cheater", "staller", "false-accuser", "freeloader",
		"backdater", "thief", "usurper", "accomplice", "overstayer":
		return b.onlyEdits() && len(counts) == 1 // another strategy may submit tasks or change rights
	}
	return false
}

// forksUnasked reports whether a group's hosts are equivocators that need no client.
func forksUnasked(g Group) bool {
	if g.Liar == nil {
		return false
	}
	e, ok := g.Liar.Spec.(*byzantine.Equivocator)
	return ok && e.Identities
}

// onlyEdits reports whether clients only read and write content: they run no jobs and change no rights.
func (b *builder) onlyEdits() bool {
	return b.worksOnly("chat", "edits", "typing", "graph", "outline", "broadcasts", "quorum", "trace", "history")
}

// worksOnly reports whether the scenario has no steps, and workloads of no other kinds.
func (b *builder) worksOnly(kinds ...string) bool {
	other := func(w Work) bool { return !slices.Contains(kinds, w.Kind()) }
	return len(b.scenario.Steps) == 0 && !slices.ContainsFunc(b.scenario.Work, other)
}

func (b *builder) runsChecker(name string) bool {
	if slices.Contains(results.ScriptCheckers(), name) {
		return b.script != nil
	}
	return slices.ContainsFunc(b.config.Checkers, func(c sim.Checker) bool { return c.Name() == name })
}
