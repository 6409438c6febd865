package runtest

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/external"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/explain"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// counter returns the plan of a copy of testdata/counter.py with some bugs, and lets it run.
func counter(t *testing.T, bugs string) *scenarios.PlanFile {
	t.Helper()
	t.Cleanup(scenarios.AllowExec())
	interpreter, err := python()
	check(t, err)
	s := parse(t, fmt.Sprintf("nodes: 3\nduration: 10s\ngroups: [{name: peers, command: [%q, -S, counter.py, %s]}]\n"+
		"work: [{kind: history, type: counter, operations: 30}]", interpreter, bugs))
	s.DataFolder = t.TempDir()
	check(t, os.CopyFS(s.DataFolder, os.DirFS("testdata")))
	p, err := scenarios.NewPlan(s, scenarios.Settings{Seed: 1})
	check(t, err)
	return p
}

func wantMatches(t *testing.T, text string, patterns ...string) {
	t.Helper()
	for _, pattern := range patterns {
		if !regexp.MustCompile(pattern).MatchString(text) {
			t.Errorf("nothing matches %s in:\n%s", pattern, text)
		}
	}
}

func TestShrinkingKeepsTheCrashAndWritesItsStory(t *testing.T) {
	p := counter(t, "table, mean")
	shrunk, err := search.Shrink(p, search.Shrinking{Tries: 16, Jobs: 1})
	check(t, err)
	wantMatches(t, shrunk.Why, `^crash: .*IndexError`)
	story, err := search.WriteStory(shrunk, search.Shrinking{Tries: 1})
	check(t, err)
	wantMatches(t, story.Why, `IndexError`)
	text := string(story.TextIn(p.Scenario.DataFolder))
	wantMatches(t, text, `do: increment`, `data_folder: "\."`)

	fixed := parse(t, strings.ReplaceAll(text, "table, mean", "none"))
	fixed.DataFolder = p.Scenario.DataFolder
	check(t, scenarios.Check(fixed, scenarios.Settings{Seed: story.Seed}))
}

func TestACrashAtAFinalReadIsOnlyACrash(t *testing.T) {
	r := &run(t, faulty(t, "dies-late", "set"), scenarios.Settings{}).Record
	kinds := search.Failures(r)
	if len(kinds) != 1 || kinds[0].Checker != search.Crash {
		t.Errorf("got %v, want a crash: %s", kinds, r.Why)
	}
}

func TestExplainShowsTheInputsBeforeACrash(t *testing.T) {
	report, err := explain.Run(counter(t, "table").Run, explain.Options{})
	check(t, err)
	wantMatches(t, report.Text(), `(?m)^ +\| Traceback \(most recent call last\):$`, `from host 1: .\{"counter-1`,
		`request increment \{[^}]*\}\s+<- the first wrong step\n.*crashes`)
}

func TestExplainNamesAnIncrementThatTheReadLacks(t *testing.T) {
	report, err := explain.Run(counter(t, "selfish").Run, explain.Options{})
	check(t, err)
	wantMatches(t, strings.Join(strings.Fields(report.Text()), " "), `host 1's final read.*such as the increment of \d at host [23] `)
}

func TestEachLineOfTheLogFollowsItsInput(t *testing.T) {
	p := counter(t, "none")
	var trace, want strings.Builder
	o, err := p.Run(scenarios.Settings{Observe: &scenarios.Tracer{Out: &trace, External: true}})
	check(t, err)
	inputs := regexp.MustCompile(`(\S+ host (\d)\.1) <- .*\n(.*\n)`).FindAllStringSubmatch(trace.String(), -1)
	for _, m := range inputs {
		wantMatches(t, m[3], "^"+m[1]+` log \w+ at `+m[2])
		want.WriteString(m[3])
	}
	if log := string(o.Evidence[external.LogName]); len(inputs) < 30 || log != want.String() {
		t.Errorf("after %d inputs, the log is\n%s\nwant\n%s", len(inputs), log, &want)
	}
	o, err = p.Run(scenarios.Settings{Workers: 2})
	check(t, err)
	key := regexp.MustCompile(`/\S+`) // the parallel engine does not tell a host's steps of one instant apart
	log := key.ReplaceAllString(string(o.Evidence[external.LogName]), "")
	for line := range strings.Lines(key.ReplaceAllString(want.String(), "")) {
		if !strings.Contains(log, line) {
			t.Errorf("the log of the parallel engine lacks %q", line)
		}
	}
}

func TestAStopEndsABlockedStep(t *testing.T) {
	p := counter(t, "blocks")
	o, err := p.Run(scenarios.Settings{Stop: func() string {
		if _, err := os.Stat(filepath.Join(p.Scenario.DataFolder, "blocked")); err != nil {
			return ""
		}
		return "interrupted"
	}})
	check(t, err)
	if r := &o.Record; r.Outcome != results.Unknown || r.Broke != "" || !strings.HasPrefix(r.Why, "interrupted") {
		t.Errorf("%s: %s; want an interrupted run", r.Outcome, r.Why)
	}
}

func TestAViolationOfHistoryBecomesAnAssertion(t *testing.T) {
	p := counter(t, "selfish")
	shrunk, err := search.Shrink(p, search.Shrinking{Tries: 6, Jobs: 1})
	check(t, err)
	wantMatches(t, shrunk.Why, `^history/`)
	story, err := search.WriteStory(shrunk, search.Shrinking{Tries: 4})
	check(t, err)
	text := string(story.TextIn(p.Scenario.DataFolder))
	wantMatches(t, text, `do: read, .*as: result`, `assert:\n.*step: result`)

	fixed := parse(t, strings.ReplaceAll(text, "selfish", "none"))
	fixed.DataFolder = p.Scenario.DataFolder
	check(t, scenarios.Check(fixed, scenarios.Settings{Seed: story.Seed}))
}
