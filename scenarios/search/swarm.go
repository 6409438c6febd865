package search

import (
	"fmt"
	"reflect"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/generate"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

const (
	maxRecipe = 12 // longest chain of mutations
	minHosts  = 8
	maxHosts  = 60 // of a generated scenario, unless the sweep sets a size
)

// stream is a sweep's source of random choices.
type stream struct{ generate.Stream }

// NewestGenerator is the newest version of the generator of scenarios. Version 1 generates chat and edits of the
// graph on 8 to 60 hosts. Version 2 generates small runs of the whole product. Version 3 adds long runs, racing
// requests, lowered limits and lasting faults. Version 4 adds what operators do and suffer, hostile numbers and contested values.
// Version 5 draws the times, orders, settings and releases that version 4 fixes. Version 6 adds focused runs.
// Version 7 adds choices to private tasks.
const NewestGenerator = generate.NewestVersion

// FocusedGenerator is the first version that has focused runs.
const FocusedGenerator = generate.FocusedVersion

// Swarm turns recipes into runs. Without Bases it generates random scenarios; otherwise it cycles through Bases, with a
// new seed each time. The result depends only on its fields and the recipe.
type Swarm struct {
	Seed  uint64
	Bases []func() (scenarios.Scenario, error) // each call returns an independent value
	Nodes int                                  // 0 means a random number up to 60, or the scenario's own
	Set   map[string]string

	// MaxNodes limits the size of Bases, unless Nodes sets it; 0 means no limit. A scenario of a fixed size keeps that
	// size under both.
	MaxNodes int

	Against Against

	// Extensions join every run, beside those of its base. A generated run uses one of their gossip strategies, if there are
	// any, unless Set selects a strategy. It has only built-in workloads and faults.
	Extensions scenarios.Extensions

	Generator int // the version that generates scenarios if there are no Bases; 0 means 1

	// Themes restricts a sweep to focused runs of these; see Themes. The run of a given recipe does not depend on it.
	Themes []string
}

// version returns that of the generator, or 0 if the scenarios are not generated.
func (w *Swarm) version() int {
	if len(w.Bases) > 0 {
		return 0
	}
	return max(1, w.Generator)
}

// versionOf returns the version of the generator that makes the runs of a theme: the swarm's own, unless that lacks the theme.
func (w *Swarm) versionOf(theme string) int { return max(w.version(), FirstGeneratorOf(theme)) }

// generatesAll reports whether the scenarios come from version 2 of the generator, or a later one.
func (w *Swarm) generatesAll() bool { return w.version() >= 2 }

// DefaultFresh returns the share of runs that should be generated rather than mutated. Version 2 of the generator has so many
// combinations that most new runs still show new behaviour.
func (w *Swarm) DefaultFresh() float64 {
	if w.generatesAll() {
		return 0.9
	}
	return 0.5
}

// Make returns the run for a recipe. plain is true for an unmutated base scenario. If the run differs from its base in
// more than its seeds, the settings let only the checkers and the invariant assertions count.
func (w *Swarm) Make(r Recipe) (s scenarios.Scenario, set scenarios.Settings, plain bool, err error) {
	s, set, _, err = w.make(r)
	return s, set, w.isPlain(r), err
}

func (w *Swarm) isPlain(r Recipe) bool { return len(w.Bases) > 0 && len(r) == 1 }

// make is Make, and also says how the run differs from its base.
func (w *Swarm) make(r Recipe) (s scenarios.Scenario, set scenarios.Settings, v variation, err error) {
	d := w.streamFor("draw", r[0])
	set = scenarios.Settings{Seed: d.seed(), Nodes: w.Nodes, Set: w.Set, NoHashes: true}
	v.generated = len(w.Bases) == 0
	switch {
	case r.Theme() != "" && !v.generated:
		return s, set, v, fmt.Errorf("%s is a focused run, which is generated: remove the names of the scenarios", r)
	case r.Theme() != "":
		s, _ = generate.Focused(d, w.versionOf(r.Theme()), r.Theme())
		set.Nodes, set.Brief = s.Nodes, true
	case w.generatesAll():
		s = generate.Scenario(generate.InTurn{Dice: d, Turn: w.turnOf(r[0])}, w.Generator)
		set.Nodes = max(set.Nodes, s.Nodes)
	case v.generated:
		s = scenarios.Draw(d)
		if set.Nodes == 0 {
			set.Nodes = d.Int("nodes", minHosts, maxHosts)
		}
	default:
		s, err = w.Bases[r[0]%len(w.Bases)]()
		if err != nil {
			return s, set, v, err
		}
		s = spec.Extend(s, w.Extensions)
		if isFirstRun := r[0] < len(w.Bases); isFirstRun && s.Seed != 0 {
			set.Seed = s.Seed
		}
		set.Nodes = w.NodesOf(s)
		v.resized = set.Nodes != s.Nodes
	}
	if v.generated {
		s = w.extendGenerated(s, r[0])
	}
	for _, n := range r[1:] {
		d := w.streamFor("mutate", n)
		for range d.Int("mutations", 1, 3) {
			changed := w.mutatorOf(r).mutate(d, &s, &set)
			v.mutated = v.mutated || changed
		}
	}
	if v.mutated {
		generate.RelaxDurability(&s)
	}
	if !v.asWritten() {
		set.Set = s.ForVariation(set.Set)
	}
	w.Against.Apply(&s, &set)
	asGenerated := len(r) == 1 && set.Nodes == s.Nodes && set.Against == ""
	if v.generated && !asGenerated {
		generate.ShortenGaps(&s)
	}
	return s, set, v, nil
}

// mutatorOf returns the swarm that mutates a run. A focused run keeps its size, and gets the faults of its own generator.
func (w *Swarm) mutatorOf(r Recipe) *Swarm {
	if r.Theme() == "" {
		return w
	}
	return &Swarm{Generator: w.versionOf(r.Theme()), Nodes: fixedSize}
}

// fixedSize stands for any value of Swarm.Nodes, with which mutations change no size.
const fixedSize = 1

func (w *Swarm) streamFor(what string, n int) stream {
	return stream{generate.Stream{Rand: sim.Seed(w.Seed).Stream(fmt.Sprintf("sweep/%s/%d", what, n))}}
}

// seed returns a random seed small enough for any JSON or SQL reader to represent exactly.
func (d stream) seed() uint64 { return d.Uint64()>>12 + 1 }

// mutate makes one change, and reports whether it was to more than a seed. A scenario with expected failures gets only
// new seeds, because other changes could remove the cause of those failures.
func (w *Swarm) mutate(d stream, s *scenarios.Scenario, set *scenarios.Settings) (changed bool) {
	what := d.Int("mutation", 0, 8)
	if len(s.Expect) > 0 {
		what = d.Int("chance", 0, 1)
	}
	faults := len(s.Faults)
	switch what {
	case 0:
		set.Luck = d.seed()
	case 1:
		set.Seed = d.seed()
	case 2, 3:
		w.addFault(d, s, set.Nodes)
		return len(s.Faults) > faults
	case 4:
		if faults > 0 {
			i := d.IntN(faults)
			s.Faults = slices.Delete(slices.Clone(s.Faults), i, i+1)
		}
		return faults > 0
	case 5, 6:
		return faults > 0 && shiftFault(d, s.Faults[d.IntN(faults)].Spec, s.Duration, set.Nodes)
	case 7:
		nodes := set.Nodes
		if w.Nodes == 0 && w.generatesAll() {
			set.Nodes = s.Nodes + d.Int("more nodes", 0, 4)
		} else if w.Nodes == 0 && !spec.KeepsSize(s) {
			set.Nodes = w.mutatedNodes(d, s)
		}
		scaleWorkload(d, s)
		return set.Nodes != nodes || len(s.Work) > 0
	case 8:
		s.Network.Jitter, s.Network.Loss = float64(d.IntN(41))/100, float64(d.IntN(3))/100
		return true
	}
	return false
}

// maxFaults is the number of faults beyond which mutations add none.
const maxFaults = 8

// addFault adds a random fault. It adds no second lost disk, which could exceed what durability tolerates.
func (w *Swarm) addFault(d stream, s *scenarios.Scenario, hosts int) {
	var f scenarios.Fault
	if w.generatesAll() {
		f.Spec = generate.Fault(d, w.Generator, s.Duration)
	} else {
		f = scenarios.DrawFault(d, s.Duration)
	}
	if f.Spec == nil {
		return
	}
	lost := f.Kind() == (&fault.LostDiskSpec{}).Kind()
	if len(s.Faults) >= maxFaults || !faultFits(f.Spec, s.Duration, hosts) ||
		lost && slices.ContainsFunc(s.Faults, func(o scenarios.Fault) bool { return o.Kind() == f.Kind() }) {
		return
	}
	s.Faults = append(slices.Clone(s.Faults), f)
}

// shiftFault moves a fault's window, and may resize it. It reports whether the window changed.
func shiftFault(d stream, f fault.Spec, calm time.Duration, hosts int) bool {
	field := reflect.ValueOf(f).Elem().FieldByName("When")
	if !field.IsValid() { // an extension need not have one
		return false
	}
	when, ok := field.Addr().Interface().(*fault.When)
	if !ok {
		return false
	}
	was := *when
	length := when.End - when.Begin
	if d.IntN(2) == 0 {
		length = length * time.Duration(d.Int("length", 5, 20)) / 10
	}
	length = min(length, calm-2*time.Second)
	when.Begin = time.Second + time.Duration(d.Int64N(int64(max(1, calm-time.Second-length))))
	when.End = when.Begin + length
	if !faultFits(f, calm, hosts) {
		*when = was
	}
	return *when != was
}

// faultFits reports whether windows can be generated for a fault.
func faultFits(f fault.Spec, calm time.Duration, hosts int) bool {
	_, err := fault.Windows(f, fault.DrawEnv{Hosts: hosts, Calm: calm}, sim.Seed(1).Stream("fits"))
	return err == nil
}

// scaleWorkload scales one workload by a factor between 0.5 and 2.
func scaleWorkload(d stream, s *scenarios.Scenario) {
	if len(s.Work) == 0 { // it has only steps
		return
	}
	workload.Scale(s.Work[d.IntN(len(s.Work))].Spec, func(n int) int {
		least := min(n, 1) // a workload that the user turned off stays off
		return max(least, n*d.Int("scale", 5, 20)/10)
	})
}
