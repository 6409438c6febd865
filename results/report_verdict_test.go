package results

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// TestReportOpening checks what each kind of outcome says above the timeline.
func TestReportOpening(t *testing.T) {
	changed := func(r *Record, change func(*Record)) *Record { change(r); return r }
	for name, c := range map[string]struct {
		record   *Record
		problems int
		want     []string
	}{
		"pass": {sample(), 0, []string{"All 5 checkers passed."}},
		"fail": {failing(), 2, []string{"A violation was found by the convergence checker.", failing().Verdicts[0].Why,
			"lgos-sim replay .<", "lgos-sim explain .<", "lgos-sim run partition-heal --seed 8"}},
		"expected failure": {canary(), 1, []string{"failed as expected", "it tests that the compute checker can detect", "3 of 40 accepted"}},
		"missed failure": {changed(sample(), func(r *Record) { r.Expect = []string{"fail compute"} }), 1,
			[]string{"did not fail", "the compute checker found no violation"}},
		"another failure beside the expected one": {changed(canary(), func(r *Record) { r.Verdicts[4].Outcome = Fail }), 2,
			[]string{"A violation was found by the durability checker."}},
		"waived": {changed(sample(), func(r *Record) { r.Verdicts[2].Outcome, r.Verdicts[2].Waived = Vacuous, "no tasks" }), 0,
			[]string{"4 of 5 checkers passed."}},
		"panic": {changed(sample(), func(r *Record) { r.Outcome, r.Broke = Fail, "host 3 panicked: nil map" }), 1,
			[]string{"A node panicked", "host 3 panicked: nil map"}},
		"invalid": {changed(sample(), func(r *Record) { r.Outcome, r.Why = Invalid, "slow had no effect" }), 1,
			[]string{"did not test what its scenario describes", "slow had no effect"}},
		"stopped": {changed(sample(), func(r *Record) {
			r.Outcome, r.Why, r.Cut = Unknown, "interrupted; busiest was host 2", "interrupted; busiest was host 2"
			for i := range r.Verdicts {
				r.Verdicts[i].Outcome, r.Verdicts[i].Why = Unknown, "interrupted"
			}
		}), 1, []string{"There is no verdict", "interrupted; busiest was host 2"}},
	} {
		opening, _, _ := strings.Cut(report(t, c.record), "What happened")
		for _, want := range c.want {
			if !strings.Contains(opening, want) {
				t.Errorf("%s: the report does not open with %q", name, want)
			}
		}
		if n := strings.Count(opening, `class="problem `); n != c.problems {
			t.Errorf("%s: %d problems are listed, want %d", name, n, c.problems)
		}
	}
}

func TestReportOfManyRunsListsFailuresFirst(t *testing.T) {
	page := report(t, sample(), failing())
	if strings.Index(page, "partition-heal@8") > strings.Index(page, "partition-heal@7") {
		t.Error("the passing run is listed before the failing one")
	}
	if !strings.Contains(page, "lgos-sim replay partition-heal-8<") {
		t.Error("the replay command does not name the run's own folder")
	}
}

// TestCommandsQuoteTheirArguments checks that a scenario's name cannot become a flag or a second command.
func TestCommandsQuoteTheirArguments(t *testing.T) {
	for dir, want := range map[string]string{"a b;c-1": "lgos-sim replay 'a b;c-1'", "-x-1": "lgos-sim replay ./-x-1"} {
		if got := commands(dir, nil)[0].Line; got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestExplain(t *testing.T) {
	for _, c := range []struct{ section, name, label string }{
		{"conservation", "reliability", "Reached by broadcast alone"},
		{"delivery", "delivery p99", "Delivery latency, 99th percentile"},
		{"delivery", "delivery p100", "Slowest delivery"},
		{"delivery", "reliability", "reliability"},
		{"my-checker", "my metric", "my metric"},
	} {
		if got := explain(c.section, c.name); got.Label != c.label || got.Name != c.name {
			t.Errorf("%s of %s is explained as %+v, want the label %q", c.name, c.section, got, c.label)
		}
	}
}

// TestEveryNameIsExplained finds the names of checkers, metrics, faults and counts in the source, and fails for one that
// report.terms.txt lacks. Names that are assembled at run time are checked with "x" for their variable end.
func TestEveryNameIsExplained(t *testing.T) {
	in := func(section string) func(string) term {
		return func(name string) term { return explain(section, name) }
	}
	for _, c := range []struct {
		files, pattern string
		explain        func(string) term
	}{
		{"../checkers/internal/*/*.go", `Builder\{CheckerName: "([^"]+)"`, in("checkers")},
		{"../checkers/internal/*/*.go", `\b(?:[mM]etric|[pP]ercentiles|mean|plot)\("([^"]+)",`, explainMetric},
		{"../checkers/internal/*/*.go", `\b(?:[mM]etric|[pP]ercentiles)\("([^"]+)"\+(?:word|name|tier|priorityName)\b`, func(s string) term { return explainMetric(s + "x") }},
		{"../sim/fault/*.go", `[kK]ind\w* += "([a-z-]+)"`, in("faults")},
		{"../sim/*.go", `w\.count\(0, "([^"]+)"`, in("run")},
		{"../scenarios/workload/*.go", `h\.Count\("([^"]+)"`, in("run")},
	} {
		files, _ := filepath.Glob(c.files)
		found := 0
		for _, file := range files {
			source, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			if strings.HasSuffix(file, "_test.go") {
				continue
			}
			for _, m := range regexp.MustCompile(c.pattern).FindAllSubmatch(source, -1) {
				if found++; c.explain(string(m[1])).Meaning == "" {
					t.Errorf("%s: %q has no line in results/report.terms.txt", file, m[1])
				}
			}
		}
		if found == 0 {
			t.Errorf("nothing in %s matches %s", c.files, c.pattern)
		}
	}
}
