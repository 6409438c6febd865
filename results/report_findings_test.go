package results

import (
	"strings"
	"testing"
)

// withAssertions returns a run in which the assertions on some lines fail.
func withAssertions(seed uint64, lines ...int) *Record {
	r := canary()
	r.Scenario, r.Source, r.Seed, r.Expect, r.Verdicts = "split", "split.yaml", seed, nil, nil
	v := Verdict{Checker: "assertions", Outcome: Fail, Why: "all of them, in one paragraph"}
	for _, line := range lines {
		id := "assertions/line-" + Integer(line)
		v.Properties = append(v.Properties, Property{ID: id, Violated: 7})
		v.Violations = append(v.Violations, Violation{Property: id, What: "it does not hold", Want: "1", Got: "0", At: s(15), Line: line})
	}
	r.Verdicts = []Verdict{v}
	return r
}

func TestBatchHasOneEntryPerProperty(t *testing.T) {
	runs := []*Record{withAssertions(1, 14, 15), withAssertions(2, 15), canary()}
	for seed := range uint64(DetailLimit - 1) {
		runs = append(runs, withAssertions(3+seed, 15))
	}
	top, _, _ := strings.Cut(report(t, runs...), "<article")
	entries := strings.Split(top, `<div class="problem `)[1:]
	if len(entries) != 2 || strings.Contains(top, "in one paragraph") {
		t.Fatalf("want two entries:\n%s", entries)
	}
	wantTexts(t, entries[0], "assertions/line-15", "split.yaml:15", "in 13 of 13 runs of split", "it does not hold (want 1, got 0)",
		`<a href="#run2">2</a>`, `<a href="./split-13/report.html">13</a>`)
	wantTexts(t, entries[1], "split.yaml:14", "in 1 of 13 runs", `Seeds: <a href="#run1">1</a></p>`,
		"lgos-sim shrink split-1 --checker assertions/line-14<", `href="./split-1/explain.html"`)
}

func TestLaterViolationsAreListed(t *testing.T) {
	r := canary()
	v := &r.Verdicts[2]
	v.Properties = []Property{{ID: "compute/a", Violated: 5}, {ID: "compute/b", Violated: 2, Class: Conformance}}
	v.Violations = []Violation{{Property: "compute/a", What: "first"}, {Property: "compute/b", What: "other"}}
	v.Later = []Violation{{Property: "compute/a", What: "second", At: s(7)}, {Property: "compute/a", What: "third"}}
	entries := strings.Split(report(t, r), `<div class="problem `)[1:]
	if len(entries) != 2 {
		t.Fatalf("%d entries, want one for each property", len(entries))
	}
	wantTexts(t, entries[0], "4 more violations", "<li>second <small>at 7 s", "<li>third", "only counts the other 2",
		"lgos-sim shrink .<", `href="explain.html"`)
	wantTexts(t, entries[1], "counts 1 more violation, but", "does not by itself mean lost data")
	if page := report(t, withAssertions(1, 14)); strings.Contains(page, "more violation") {
		t.Error("the hosts of one assertion count as further violations")
	}
	if page := report(t, sample()); strings.Contains(page, "shrink") || strings.Contains(page, "explain.html") {
		t.Error("a passing run is offered for shrinking")
	}
}
