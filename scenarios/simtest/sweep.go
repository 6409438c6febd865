package simtest

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/input/conformance"
	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// Generated takes the place of a scenario in Sweep, which then generates a new one for each run.
const Generated = "@generated"

// SweepOptions configures Sweep. The same options give the same runs. [search.Sweep] has further choices.
type SweepOptions struct {
	Runs       int                  // 0 means 100. Mutations begin after the first 32
	Seed       uint64               // 0 means 1
	Nodes      int                  // 0 means the scenario's number, which mutations change
	Set        map[string]string    // overrides, as with --set
	Extensions scenarios.Extensions // see search.Swarm
	Shrink     int                  // as in Options
	Out        string               // as in Options
}

// Sweep searches for failures as lgos-sim sweep does, but in this process: it runs a scenario with new seeds, and mutates the
// runs that showed new behaviour. The scenario is as for Run, or Generated. The test fails unless the sweep passes. It then
// prints one finding of each kind and saves its plan, and shrinks the first failure.
func Sweep[S string | scenarios.Scenario](t *testing.T, scenario S, o SweepOptions) search.SweepSummary {
	t.Helper()
	if o.Runs < 0 {
		t.Fatalf("SweepOptions.Runs: %d is negative; give a count, or 0 for 100", o.Runs)
	}
	r := runner{Options: Options{Extensions: o.Extensions, Shrink: o.Shrink, Out: o.Out}}
	swarm, err := r.swarm(scenario, o)
	if err != nil {
		t.Fatal(err)
	}
	for _, warning := range scenarios.Warnings(r.scenario) {
		t.Log("warning:", warning)
	}
	for _, ignored := range scenarios.IgnoredSettings(r.scenario, scenarios.Settings{Nodes: swarm.Nodes, Set: o.Set}) {
		t.Log("warning:", ignored)
	}
	sweep := search.SweepOptions{
		Swarm: swarm, Fresh: swarm.DefaultFresh(), Runs: cmp.Or(o.Runs, 100), Out: t.TempDir(),
		Say:  func(what string) { t.Log("warning:", what) },
		Warn: func(_, warning string) { t.Log("warning:", warning) },
	}
	sum, err := search.Sweep(t.Context(), sweep)
	if err != nil {
		t.Fatal(err)
	}
	if sum.LeftOut.Runs > 0 {
		t.Log(sum.LeftOut)
	}
	for _, w := range sum.Warnings {
		t.Logf("warning: %v, such as recipe %v; with Set: {%q: %q}, the rule fails the sweep", w.Warning, w.Example, conformance.Key, w.Rule)
	}
	headline := fmt.Sprintf("%s: sweep of %s: %s", sum.Outcome(), plural.Count(sum.Runs, "run"), sum.TallyText())
	if sum.Outcome() == results.Pass {
		t.Log(headline)
		return sum
	}
	lines := append([]string{headline}, untested(&sweep, &sum)...)
	byNumber := func(a, b search.SweepRun) int { return cmp.Compare(a.Number, b.Number) }
	for _, run := range slices.SortedFunc(maps.Values(sum.First), byNumber) {
		lines = append(lines, fmt.Sprintf("%s in run %d: %s", run.Outcome, run.Number, results.Attribute(run.Checker, run.Why)))
		lines = append(lines, r.keepFinding(t, run)...)
	}
	t.Error(strings.Join(lines, "\n"))
	return sum
}

func (r *runner) swarm(scenario any, o SweepOptions) (search.Swarm, error) {
	swarm := search.Swarm{Seed: cmp.Or(o.Seed, 1), Nodes: o.Nodes, Set: o.Set, Extensions: o.Extensions, Generator: search.NewestGenerator}
	if scenario == Generated {
		return swarm, nil
	}
	if err := r.load(scenario); err != nil {
		return swarm, err
	}
	err := swarm.AddBase(r.scenario)
	return swarm, err
}

// untested returns the reasons, apart from its findings, for which a sweep does not pass.
func untested(sweep *search.SweepOptions, sum *search.SweepSummary) (lines []string) {
	for i := range sum.Bases {
		if part, runs := sum.Bases[i].Problem(); runs != "" {
			lines = append(lines, fmt.Sprintf("in %s, %s", runs, part.First.Why))
		}
	}
	if missing, required := sum.Missing(); required && len(missing) > 0 {
		lines = append(lines, "never reached: "+strings.Join(missing, "; "))
	}
	if len(lines) > 0 || sum.Finds() > 0 {
		return lines
	}
	first, _, err := sweep.Only(search.Recipe{0}, nil) // no generated run passed, and the summary does not keep why
	if err != nil {
		return []string{"run 0: " + err.Error()}
	}
	_, why := scenarios.Expected(first)
	return []string{"run 0: " + why}
}

// keepFinding copies a finding's plan out of the sweep's temporary folder and may shrink it. It returns what to tell the user.
func (r *runner) keepFinding(t *testing.T, run search.SweepRun) []string {
	if run.Dir == "" {
		return []string{"it left no plan"}
	}
	record, recordErr := results.Load(run.Dir)
	text, err := os.ReadFile(filepath.Join(run.Dir, results.PlanName))
	if err = cmp.Or(err, recordErr); err != nil {
		return []string{"the plan could not be saved: " + err.Error()}
	}
	name := filepath.Base(run.Dir) + ".yaml"
	plan := func() (*scenarios.PlanFile, error) { return scenarios.ReadPlanWith(name, text, r.Extensions) }
	return append([]string{r.save(name, text)}, r.shrinkFirst(t, record, plan, name)...)
}
