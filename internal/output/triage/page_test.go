package triage

import (
	"fmt"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/measure/gate"
	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
	"github.com/lifegraph-os/lgos-sim/internal/output/charts/chartstest"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/pagetest"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// written returns the file of a page.
func written(t *testing.T, p *Page) string {
	t.Helper()
	dir := t.TempDir()
	if err := p.Write(dir); err != nil {
		t.Fatal(err)
	}
	return filepath.Join(dir, results.ReportName)
}

func contentOf(t *testing.T, file string) string {
	t.Helper()
	b, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

func finding(status Status, outcome results.Outcome, property string, runs int) Finding {
	checker, _, _ := strings.Cut(property, "/")
	return Finding{Status: status, Outcome: outcome, Kind: search.Kind{Checker: checker, Reason: property}, Runs: map[string]int{"sweep": runs}}
}

func TestFindingsComeNewFirstAndByProperty(t *testing.T) {
	p := &Page{Outcome: results.Fail, Phases: []Phase{{Name: "scenarios", Runs: 200}, {Name: "sweep", Runs: 1800}}, Compared: 40}
	for _, f := range []Finding{
		finding(Changed, results.Pass, "a/changed", 10), finding(Older, results.Fail, "b/shared", 7), finding(New, results.Vacuous, "a/idle", 1),
		finding(New, results.Fail, "c/later", 1000), finding(New, results.Fail, "b/shared", 2),
	} {
		p.AddFinding(f)
	}
	file := written(t, p)
	pagetest.WantTexts(t, file, ".summary", "3 new findings in 2,000 runs; 1 older finding; 1 change of behaviour.")
	pagetest.WantTexts(t, file, ".finding summary",
		"✕ fail b/shared 2 of 2,000 runs", "✕ fail c/later 1,000 of 2,000 runs", "○ vacuous a/idle 1 of 2,000 runs",
		"older b/shared 7 of 2,000 runs", "changed a/changed 10 of 40 runs")
	var bars []string
	for _, match := range regexp.MustCompile(`<rect width="(.*?)%"`).FindAllStringSubmatch(contentOf(t, file), -1) {
		bars = append(bars, match[1])
	}
	if got := strings.Join(bars, " "); got != "0.1 50.0 0.1 0.3 25.0" {
		t.Errorf("the bars are %s %% long", got)
	}

	p.Unfinished = true
	pagetest.WantTexts(t, written(t, p), "#finding-2 .frequency", "1,000 runs")
}

func changedFile(unreached ...search.LineRange) []File {
	const middle = "a\nb\nc\nd\ne\nf\ng\nh\n"
	file := search.ChangedFile{Name: "node/x.go", Before: "old\n" + middle + "gone\nend\n", After: "new\nif x < 1 {\n" + middle + "end\n", Lines: []int{1, 2, 11}}
	return FilesOf(&search.DirectedSummary{Files: []search.ChangedFile{file}, Unreached: unreached})
}

func lines(first, last int) search.LineRange {
	return search.LineRange{File: "node/x.go", First: first, Last: last}
}

func TestDiffMarksTheLinesThatRan(t *testing.T) {
	file := written(t, &Page{Files: changedFile(lines(2, 2))})
	pagetest.WantTexts(t, file, "#diff summary", "node/x.go 2 of 3 lines ran")
	pagetest.WantTexts(t, file, ".diff tbody tr",
		"1 − old", "✓ ran 1 + new", "○ not run 2 + if x < 1 {", "2 3 a", "3 4 b", "4 5 c", "⋯", "7 8 f", "8 9 g", "9 10 h", "10 − gone", "✓ ran 11 11 end")
}

func TestPageNamesWhatNoShardHasTested(t *testing.T) {
	shard := func(first, second search.ChangedExpression) *Page {
		first.Line, first.Text, first.Condition = 2, "x < 1", true
		second.Line, second.Text = 1, "new"
		files := changedFile()
		files[0].Expressions = []search.ChangedExpression{first, second}
		return &Page{Files: files}
	}
	one := shard(search.ChangedExpression{NeverTrue: true, NeverDiffered: true}, search.ChangedExpression{NeverDiffered: true})
	var p Page
	p.Add("shard 1/2", one)
	p.Add("shard 2/2", shard(search.ChangedExpression{NeverFalse: true, NeverDiffered: true}, search.ChangedExpression{}))
	pagetest.WantTexts(t, written(t, &p), "#untested tbody tr", "node/x.go:2 x < 1 never differed from the old condition")
	pagetest.WantTexts(t, written(t, one), "#untested tbody tr",
		"node/x.go:2 x < 1 was never true, and never differed from the old condition", "node/x.go:1 new never differed from the old value")
}

func TestLargeChangeStillListsItsUnreachedLines(t *testing.T) {
	large := File{search.ChangedFile{Name: "node/large.go", After: strings.Repeat("x\n", maxDiffRows), Lines: []int{1}}, []int{1}}
	reached := File{ChangedFile: search.ChangedFile{Name: "node/a.go", After: "x\n", Lines: []int{1}}}
	file := written(t, &Page{Files: append(changedFile(lines(1, 2)), reached, large)})
	pagetest.WantTexts(t, file, "#diff summary b", "node/large.go", "node/x.go", "node/a.go")
	pagetest.WantTexts(t, file, "#diff details p", "The change is too large to show this file. These lines did not run: 1, 2.", "The change is too large to show this file.")
}

func TestShardsAreMerged(t *testing.T) {
	shard := func(runs int, story string, files []File, never ...string) *Page {
		f := finding(New, results.Fail, "policy/x", runs)
		f.Folder, f.Explanation.Text = fmt.Sprint("finds/", runs), story
		return &Page{
			Phases: []Phase{{Name: "sweep", Runs: 10 * runs, Results: []string{"done"}}}, Findings: []Finding{f}, Files: files,
			Coverage: Coverage{
				Cases:   search.CaseTally{properties()[runs].ID: {Checked: 1}},
				Excuses: map[string]Excuse{"policy/y": {Runs: runs, Cases: 2 * runs}},
				Reach:   []search.Reach{{What: "requests", Total: 9, Never: never}},
			},
		}
	}
	first, second := shard(1, "", changedFile(lines(1, 2)), "a", "b"), shard(2, "told", changedFile(lines(2, 2), lines(11, 11)), "b", "c")
	var p Page
	p.Add("shard 1/2", first)
	p.Add("shard 2/2", second)
	file := written(t, &p)
	pagetest.WantTexts(t, file, ".summary", "1 finding in 30 runs; 1 changed line that no run reached.")
	pagetest.WantTexts(t, file, ".finding tr", "Frequency sweep: 3 of 30 runs", "Also saved in finds/1", "Files finds/2: plan , record , explanation")
	pagetest.WantTexts(t, file, ".story", "told")
	pagetest.WantTexts(t, file, ".unreached .code", "if x < 1 {")
	pagetest.WantTexts(t, file, "#excuses tbody tr", "policy/y 3 6")
	pagetest.WantTexts(t, file, ".reach li", "b")
	pagetest.WantTexts(t, file, "#undecided summary span", fmt.Sprintf("%d of %d had no case to check", len(properties())-2, len(properties())))
	pagetest.WantTexts(t, file, "#runs tr", "Sweep shard 1/2: done shard 2/2: done")
	if first.Findings[0].Runs["sweep"] != 1 || len(first.Files[0].Unreached) != 2 || len(first.Coverage.Reach[0].Never) != 2 {
		t.Errorf("the merge has changed a shard's page: %+v", first)
	}
}

// costs returns a comparison with a limit of 25 %.
func costs() Costs {
	limit := 0.25
	row := func(name, better string, low, ratio, high float64, v gate.Verdict) gate.Row {
		return gate.Row{Verdict: v, Change: results.Change{Name: name, Unit: "ms", Before: 100, After: 100 * ratio, Ratio: ratio, Low: low, High: high, Better: better}}
	}
	few := row("few", "lower", 0, 1, 0, gate.TooFew)
	few.What, few.Low = results.TooFew, math.NaN()
	c := Costs{Summaries: []string{"1 of 3 metrics worse"}}
	c.AddTable(gate.Gate{Limit: &limit}, gate.Table{Name: "calm", Samples: 12, Rows: []gate.Row{
		row("delay", "lower", 2, 2.83, 4, gate.Fail), row("finished", "higher", 0.5, 1, 1, gate.NoDifference), few,
	}})
	return c
}

func TestCostsAreShownAndPlotted(t *testing.T) {
	p := &Page{Costs: costs()}
	file := written(t, p)
	pagetest.WantTexts(t, file, ".summary", "1 performance regression.")
	pagetest.WantTexts(t, file, ".costs tr", "Metric Before After Ratio Interval Worst 1/4 1 4 Verdict",
		"delay 100 ms 283 ms 2.83 2.00..4.00 fail", "finished 100 ms 100 ms 1.00 0.50..1.00", "few 100 ms 100 ms 1.00 too few samples")
	// The axis has 1/4 at 20, 1 at 130 and 4 at 240, so a doubling is 55 wide.
	var marks []string
	for _, match := range regexp.MustCompile(`class="(limit|interval|estimate)" (?:x1|cx)="([\d.]+)"(?: x2="([\d.]+)" y1)?`).FindAllStringSubmatch(contentOf(t, file), -1) {
		marks = append(marks, strings.TrimSpace(strings.Join(match[1:], " ")))
	}
	const want = "limit 147.7, interval 185.0 240.0, estimate 212.5, limit 112.3, interval 75.0 130.0, estimate 130.0, limit 147.7, estimate 130.0"
	if got := strings.Join(marks, ", "); got != want {
		t.Errorf("want %s, got %s", want, got)
	}
	if low := p.Costs.Tables[0].Rows[2].Low; low != 0 {
		t.Errorf("a page with %v does not equal itself, and shards would write it for ever", low)
	}
}

func TestUsersTextStaysText(t *testing.T) {
	const text = `"><img src=x>`
	f := Finding{
		Kind: search.Kind{Checker: text}, Scenario: text, Message: text, Folder: "javascript:a#b" + text, Details: []Fact{{text, text}},
		Commands: []Command{{text, text}}, Explanation: Explanation{Text: text},
	}
	file := written(t, &Page{
		Subject: text, Warnings: []string{text}, Findings: []Finding{f}, Known: []Known{{text, text, text, []string{text}}}, Notes: []Fact{{text, text}},
		Files: []File{{ChangedFile: search.ChangedFile{Name: text, After: text}}},
		Costs: Costs{Summaries: []string{text}, Tables: []CostTable{{Scenario: text, Rows: []CostRow{{Metric: text}}}}},
	})
	pagetest.WantTexts(t, file, "img")
	pagetest.WantTexts(t, file, ".story", text)
	if link := `href="./javascript:a%23b%22%3E%3Cimg%20src=x%3E/plan.yaml"`; !strings.Contains(contentOf(t, file), link) {
		t.Errorf("the page lacks %s", link)
	}
}

func TestEachPropertyHasItsOwnFrequency(t *testing.T) {
	first, second := search.Kind{Checker: "assertions", Reason: "assertions/a"}, search.Kind{Checker: "assertions", Reason: "assertions/b"}
	shard := &Page{
		Phases: []Phase{{Name: "sweep", Runs: 17, ByScenario: map[string]int{"split": 7, "calm": 10}}, {Name: "directed search", Runs: 5}},
		Findings: []Finding{
			{Outcome: results.Fail, Kind: first, Scenario: "split", Runs: map[string]int{"sweep": 4}},
			finding(New, results.Fail, "policy/x", 3),
		},
		Violations: []Violation{
			{Kind: first, Scenario: "split", Runs: map[string]int{"sweep": 7}},
			{Kind: second, Scenario: "split", Runs: map[string]int{"sweep": 2}, Message: "assertions/b: it is 1", Command: "a command"},
		},
	}
	file := written(t, shard)
	pagetest.WantTexts(t, file, ".contents a", "Other violated properties (1)", "What ran")
	pagetest.WantTexts(t, file, ".frequency", "7 of its 7 runs", "3 of 22 runs")
	pagetest.WantTexts(t, file, "#finding-1 td", "sweep: 7 of its 7 runs", "4 runs. The terminal counts each run for one finding, whatever else it violates.")
	pagetest.WantTexts(t, file, "#others tbody tr", "assertions/b in split 2 of its 7 runs it is 1 a command")

	var merged Page
	merged.Add("shard 1/2", shard)
	merged.Add("shard 2/2", shard)
	pagetest.WantTexts(t, written(t, &merged), "#others tbody .n", "4 of its 14 runs")

	shard.Phases[0].ByScenario[second.In("split")] = 3 // the others were varied, and left it out
	pagetest.WantTexts(t, written(t, shard), "#others tbody .n", "2 of its 3 runs")

	shard.Violations[1].Runs["directed search"] = 1 // which does not count the runs of each scenario
	pagetest.WantTexts(t, written(t, shard), "#others tbody .n", "3 runs")
}

func TestNewBehavioursArePlotted(t *testing.T) {
	var p Page
	p.AddProgress(&search.SweepSummary{})
	pagetest.WantTexts(t, written(t, &p), "#progress")
	p.AddProgress(&search.SweepSummary{Runs: 100, Discoveries: []search.Discovery{{Runs: 1, Behaviours: 40}, {Runs: 50, Behaviours: 70}, {Runs: 90, Behaviours: 75}}})
	file := written(t, &p)
	pagetest.WantTexts(t, file, "#progress .message",
		"100 runs showed 75 behaviours. The last 50 runs added 5, and the last 10 added 0. The last 10 runs showed no new one.")
	c := chartstest.Read(t, contentOf(t, file), "progress-chart")
	want := []chartstest.Point{{}, {X: 1}, {X: 1, Y: 40}, {X: 50, Y: 40}, {X: 50, Y: 70}, {X: 90, Y: 70}, {X: 90, Y: 75}, {X: 100, Y: 75}}
	if got := c.Lines(charts.Hue(0))[0]; !c.Match(got, want) {
		t.Errorf("the curve is %v, want %v", got, want)
	}
}
