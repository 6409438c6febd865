package ci

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// TestGitHub checks the escapes of GitHub's toolkit: % and line ends everywhere, and also : and , in properties.
func TestGitHub(t *testing.T) {
	for _, c := range []struct {
		a    Annotation
		want string
	}{
		{Annotation{Level: "error", Title: "compute fails", Text: "50 % wrong\nsee: a,b\r"}, "::error title=compute fails::50 %25 wrong%0Asee: a,b%0D"},
		{Annotation{Level: "warning", Title: "a: b, c\n100 %", File: "x,y:z.yaml", Line: 7, Text: "t"}, "::warning title=a%3A b%2C c%0A100 %25,file=x%2Cy%3Az.yaml,line=7::t"},
	} {
		if got := c.a.GitHub(); got != c.want {
			t.Errorf("got  %s\nwant %s", got, c.want)
		}
	}
}

// report returns a report that uses every feature.
func report(t *testing.T) *Report {
	day := time.Date(2026, 3, 31, 0, 0, 0, 0, time.UTC)
	known := func(line int, checker string) *Known {
		return &Known{Scenario: "canary", Seeds: allSeeds(), Checker: checker, Reason: "a | b", Expiry: day, File: "known.yaml", Line: line}
	}
	here, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	f := &Find{Name: "delivery-drawn-7", Kind: search.Kind{Checker: "delivery", Reason: "operation # never reached host #"}, Outcome: results.Fail, Phase: sweepPhase, Run: "drawn@7",
		Why: "operation 0a1b2c3d4e5f never reached host 3", Line: "lgos-sim sweep --seed 1 --only 4", Runs: 9, Times: 2, Unshrunk: "spent", Untold: "spent",
		Dir: filepath.Join(here, "out", "finds", "delivery-drawn-7"), Replay: "lgos-sim replay out/finds/delivery-drawn-7/plan.yaml"}
	return &Report{
		Commit: "0123456789", Seed: 5, Nodes: 60, Finds: []*Find{f}, Untold: 1, Swept: true,
		Plans:     []Trial{{Name: "a-plan.yaml", File: "a-plan.yaml", Outcome: results.Fail, Why: "x", Known: map[string]string{"compute": "known"}}},
		Scenarios: []Trial{{Name: "canary@1", Outcome: results.Pass}, {Name: "late@2", Outcome: results.Unknown, Why: cutBudget, unfinished: true}},
		Sweep:     search.SweepSummary{Runs: 3, Tally: map[results.Outcome]int{results.Pass: 2, results.Fail: 1}},
		Known:     []Fate{{Known: known(2, "compute"), Failed: 1}, {Known: known(7, "policy"), Passed: 3}, {Known: known(12, "delivery"), Expired: true, Failed: 1}},
		Left:      []string{"late@2: " + cutBudget},
	}
}

// TestQuality checks the fields that GitLab requires of each entry.
func TestQuality(t *testing.T) {
	r := report(t)
	b, err := json.MarshalIndent(r.codeQuality(), "", " ")
	if err != nil {
		t.Fatal(err)
	}
	var list []struct {
		Description, Fingerprint, Severity string
		Check                              string `json:"check_name"`
		Location                           struct {
			Path  string
			Lines struct{ Begin int }
		}
	}
	if err := json.Unmarshal(b, &list); err != nil {
		t.Fatal(err)
	}
	var said []string
	prints := map[string]bool{}
	for _, e := range list {
		prints[e.Fingerprint] = true
		said = append(said, e.Severity+" "+e.Location.Path)
		if e.Description == "" || e.Check == "" || !regexp.MustCompile(`^[0-9a-f]{32}$`).MatchString(e.Fingerprint) || e.Location.Lines.Begin < 1 || filepath.IsAbs(e.Location.Path) {
			t.Errorf("%+v", e)
		}
	}
	want := "critical out/finds/delivery-drawn-7/plan.yaml, critical summary.md, info known.yaml, minor known.yaml, minor known.yaml, minor summary.md"
	if got := strings.Join(said, ", "); got != want || len(prints) != len(list) {
		t.Errorf("%d fingerprints of %d; got\n%s, want\n%s", len(prints), len(list), got, want)
	}
	again := *r
	f := *r.Finds[0]
	f.Why, f.Run = "operation ffffffffffff never reached host 44", "drawn@9"
	again.Finds = []*Find{&f}
	b2, _ := json.MarshalIndent(again.codeQuality(), "", " ")
	if first := regexp.MustCompile(`"fingerprint": "[0-9a-f]*"`); first.FindString(string(b)) != first.FindString(string(b2)) {
		t.Error("one failure in two commits has two fingerprints")
	}
}

// TestMarkdown checks that the summary lists finished and unfinished work, and that its tables are well formed.
func TestMarkdown(t *testing.T) {
	r := report(t)
	text := r.Markdown()
	for _, want := range []string{"# lgos-sim: fail", "2 runs: 1 as expected, 1 unfinished", "1 run: 1 known", "## Failure 1: delivery", "lgos-sim sweep --seed 1 --only 4", "2 runs failed this way",
		"fails in 1 of 1 run; excused until 2026-03-31", "no longer fails (3 runs): remove the entry", "expired after 2026-03-31 and still fails", `a \| b`, "## Unfinished\n\n1 of 2 scenarios: the budget ran out.", "1 more distinct"} {
		if !strings.Contains(text, want) {
			t.Errorf("it does not say %q:\n%s", want, text)
		}
	}
	for line := range strings.Lines(text) {
		if cells := strings.Count(strings.ReplaceAll(line, `\|`, ""), "|"); strings.HasPrefix(line, "|") && cells != 3 && cells != 5 {
			t.Errorf("a row of %d bars: %s", cells, line)
		}
	}
	for line := range strings.Lines(r.Text()) {
		if results.Width(strings.TrimSuffix(line, "\n")) > results.Columns {
			t.Errorf("over %d columns: %s", results.Columns, line)
		}
	}
}

func TestGitHubShowsEveryAnnotation(t *testing.T) {
	for _, c := range []struct {
		places int
		last   string
	}{{30, "24 more warnings"}, {7, "no run reached node/a.go:7"}} {
		r := report(t) // it has 3 other warnings
		r.Binary, r.Directed = "commit 0123456", &search.DirectedSummary{Lines: c.places}
		for line := 1; line <= c.places; line++ {
			r.Directed.Unreached = append(r.Directed.Unreached, search.LineRange{File: "node/a.go", First: line, Last: line})
		}
		titles := map[string][]string{}
		for _, a := range r.GitHubAnnotations() {
			titles[a.Level] = append(titles[a.Level], a.Title)
		}
		if w := titles["warning"]; len(w) != 10 || w[9] != c.last || len(titles["error"]) != 2 || len(titles["notice"]) != 2 {
			t.Errorf("%d places: %q", c.places, titles)
		}
		if got, want := len(r.codeQuality()), c.places+7; got != want {
			t.Errorf("GitLab's report has %d entries, want %d", got, want)
		}
	}
}

func TestNoticesReachTheSummary(t *testing.T) {
	o := options(t, sourceOf(t, "tiny", "duration: 3s\ngroups: [{name: a, count: 1, role: owner}, {name: b, count: 1, role: member}]\nsteps: [{at: 1s, by: a, do: graph_create, with: {type: note}}]\n"))
	o.Runs, o.Undirected, o.Corpus = 1, "for a reason", "no-such-corpus"
	var said []string
	o.Say = func(what string) { said = append(said, what) }
	r := do(t, o)
	for _, text := range []string{strings.Join(said, "\n"), r.Markdown()} {
		if strings.Count(text, "not directed: for a reason") != 1 || strings.Count(text, "the corpus no-such-corpus does not exist") != 1 {
			t.Errorf("want each note once in\n%s", text)
		}
	}
}
