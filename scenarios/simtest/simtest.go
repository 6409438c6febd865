// Package simtest runs scenarios in Go tests: [Run] with a few seeds, [Sweep] in a search for failures, and [Replay] from
// a saved plan. Each takes [scenarios.Extensions].
package simtest

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/internal/text/shell"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// Options configures Run. The zero value runs seeds 1 to 3. A scenario's own seed is always run as well.
type Options struct {
	Seeds      string               // such as "7", "1..50" or "1,2,3"
	Settings   scenarios.Settings   // of every run, apart from the seed
	Extensions scenarios.Extensions // added to the scenario's own
	Shrink     int                  // the most runs to spend on shrinking a failure; 0 means 200, and a negative number none
	Out        string               // the folder for the plans of failures; empty means a new one in the system's temporary folder
}

// Run runs a scenario with each seed, as subtests named seed=N. The scenario is the name of a built-in one, the path of a
// file, or a value. A subtest fails unless its run has the outcome that the scenario expects. It then prints the reason and
// the command that repeats it, and saves the run's plan. The first failure is also shrunk, and its shrunk plan printed.
//
// A seed in which a checker, fault, strategy or workload had nothing to do is skipped. The test fails if that is so for one
// of them in half of the seeds or more.
func Run[S string | scenarios.Scenario](t *testing.T, scenario S, o Options) {
	t.Helper()
	r := runner{Options: o}
	if err := r.load(scenario); err != nil {
		t.Fatal(err)
	}
	for _, warning := range scenarios.Warnings(r.scenario) {
		t.Log("warning:", warning)
	}
	for _, ignored := range scenarios.IgnoredSettings(r.scenario, o.Settings) {
		t.Log("warning:", ignored)
	}
	ranges, err := quantity.Ranges(cmp.Or(o.Seeds, "1..3"))
	if err != nil {
		t.Fatalf("Options.Seeds: %v", err)
	}
	own := r.scenario.Seed
	hasOwn := func(seeds quantity.Range) bool { return seeds.First <= own && own <= seeds.Last }
	if own != 0 && !slices.ContainsFunc(ranges, hasOwn) {
		ranges = slices.Insert(ranges, 0, quantity.Range{First: own, Last: own})
	}
	for _, seeds := range ranges {
		for seed := seeds.First; ; seed++ {
			t.Run(fmt.Sprintf("seed=%d", seed), func(t *testing.T) {
				if report := r.run(t, seed); report != "" {
					t.Error(report)
				}
			})
			if seed == seeds.Last {
				break
			}
		}
	}
	if outcome := r.tally.Outcome(); outcome != results.Pass {
		part := r.tally.Worst()
		first := r.idle[part.First.Number]
		t.Errorf("%s: in %d of %s, %s\n%s\n%s", outcome, part.Runs, plural.Count(r.tally.Runs, "seed"), part.First.Why,
			first.repeat, r.save(first.file, first.plan))
	}
}

type runner struct {
	Options
	scenario scenarios.Scenario
	shrunk   bool // a failure has been shrunk
	tally    search.IdleTally
	idle     []idleRun // by the Number in tally
}

// idleRun is what reproduces a seed that was skipped.
type idleRun struct {
	repeat, file string
	plan         []byte
}

func (r *runner) load(scenario any) (err error) {
	var found bool
	if r.scenario, found = scenario.(scenarios.Scenario); !found {
		name := scenario.(string)
		if r.scenario, found = scenarios.Find(name); !found {
			if r.scenario, err = scenarios.LoadWith(name, r.Extensions); os.IsNotExist(err) {
				return fmt.Errorf("there is no scenario and no file %q", name)
			}
		}
	}
	r.scenario = spec.Extend(r.scenario, r.Extensions)
	r.Extensions = r.scenario.Extensions()
	return err
}

// run runs one seed. It returns "" if the run passed, and otherwise what to tell the user. It skips an idle seed.
func (r *runner) run(t *testing.T, seed uint64) string {
	set := r.Settings
	set.Seed = seed
	o, err := scenarios.Run(r.scenario, set)
	if err != nil {
		return err.Error()
	}
	r.tally.AddRecord(len(r.idle), &o.Record)
	ok, why := scenarios.Expected(o)
	if ok {
		return ""
	}
	repeat := "repeat: go test -run " + shell.Word(pattern(t.Name()))
	file := fmt.Sprintf("%s-%d.yaml", r.scenario.Name, seed)
	if o.Record.OnlyIdle() {
		r.idle = append(r.idle, idleRun{repeat, file, o.Plan})
		t.Skip("idle: " + why)
	}
	lines := []string{fmt.Sprintf("%s: %s", results.Decide(o.Record.Result()), why), repeat, r.save(file, o.Plan)}
	lines = append(lines, r.shrinkFirst(t, &o.Record, o.PlanFile, file)...)
	return strings.Join(lines, "\n")
}

// shrinkFirst shrinks a run if it is the first that failed, and returns the lines that describe the result. name is that of
// the file with the whole plan.
func (r *runner) shrinkFirst(t *testing.T, was *results.Record, plan func() (*scenarios.PlanFile, error), name string) []string {
	if was.Outcome != results.Fail || r.Shrink < 0 || r.shrunk {
		return nil
	}
	r.shrunk = true
	failed := func(err error) []string { return []string{"not shrunk: " + err.Error()} }
	p, err := plan()
	if err != nil {
		return failed(err)
	}
	base := scenarios.Settings{Device: r.Settings.Device}
	s, err := search.Shrink(p, search.Shrinking{Context: t.Context(), Was: was, Tries: r.Shrink, Base: base})
	if err != nil {
		return failed(err)
	}
	steps, err := s.Plan.Plan.MarshalText()
	if err != nil {
		return failed(err)
	}
	file, err := s.Bytes(t.Name())
	if err != nil {
		return failed(err)
	}
	return []string{
		fmt.Sprintf("shrunk from %v\n         to %v (%s):", s.Before, s.After, s.Effort()),
		"    " + strings.ReplaceAll(strings.TrimSpace(string(steps)), "\n", "\n    "),
		r.save(strings.TrimSuffix(name, ".yaml")+"-shrunk.yaml", file),
	}
}

// save writes a plan, and returns a line that says how to replay it. The test's own temporary folder would not do, since it
// is gone when the test ends.
func (r *runner) save(name string, plan []byte) string {
	var err error
	if r.Out == "" {
		r.Out, err = os.MkdirTemp("", "lgos-sim-test-")
	}
	path, absErr := filepath.Abs(filepath.Join(r.Out, filepath.Base(name)))
	if err = cmp.Or(err, absErr, os.MkdirAll(filepath.Dir(path), 0o755), results.WriteFile(path, plan)); err != nil {
		return "the plan could not be saved: " + err.Error()
	}
	if !r.Extensions.IsEmpty() || r.Settings.Seat != nil || len(r.Settings.Strategies) > 0 {
		return "plan:   " + path + " (it needs this test's code: run it with simtest.Replay)"
	}
	return "replay: lgos-sim replay " + shell.Path(path)
}

// pattern returns the argument of go test -run that selects exactly one test.
func pattern(name string) string {
	parts := strings.Split(name, "/")
	for i, part := range parts {
		parts[i] = "^" + regexp.QuoteMeta(part) + "$"
	}
	return strings.Join(parts, "/")
}
