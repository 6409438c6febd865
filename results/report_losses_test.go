package results

import (
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
	"github.com/lifegraph-os/lgos-sim/internal/output/charts/chartstest"
)

// lostWrite is a violation as records up to v0.6 have it, at the acknowledgement.
func lostWrite() Violation {
	return Violation{Property: acknowledgedWrites, What: "it is missing at the end", At: s(45), Event: "45s/7/1.-1"}
}

// withoutBacklog returns a run whose replicas caught up, and in which no operation was overdue.
func withoutBacklog() *Record {
	r := eventful()
	r.Verdicts[3].Series[1].Y[3] = 0
	return r
}

func wantNoTexts(t *testing.T, page string, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if strings.Contains(page, text) {
			t.Errorf("the report says %q", text)
		}
	}
}

func TestLostWritesAreCountedAndDrawn(t *testing.T) {
	r := withoutBacklog()
	v := &r.Verdicts[0]
	v.Outcome, v.Violations = Fail, []Violation{lostWrite()}
	v.Properties = []Property{{ID: acknowledgedWrites, Violated: 1, Excused: []ExcusedCases{{Count: 2}}}}
	old := report(t, r)
	wantTexts(t, old, "3 acknowledged writes were lost (2 excused", "does not say when the write was lost", "Replicas lacked operations at the end.")
	wantNoTexts(t, old, "caught up", "converged", "--until", "at 45 s")

	v.Series = append(v.Series, Series{Name: lostSeries, At: times(45, 50, 57), Y: []float64{1, 2, 3}})
	page := report(t, r)
	wantTexts(t, page, "3 acknowledged writes were lost between 45 s and 57 s (2 excused", "--until 45s/7/1.-1", "apart from lost ones")
	inBothWidths(t, page, "run1-story-lost", func(c chartstest.Chart) {
		want := []point{{X: 45}, {X: 45}, {X: 45, Y: 1}, {X: 50, Y: 1}, {X: 50, Y: 2}, {X: 57, Y: 2}, {X: 57, Y: 3}, {X: 600, Y: 3}}
		wantPoints(t, c, c.Areas(charts.Bad)[0][:len(want)], want)
	})

	v.Outcome, v.Violations, v.Properties[0].Violated = Pass, nil, 0
	v.Properties[0].Excused[0].Count = 3
	page = report(t, r)
	wantTexts(t, page, "(3 excused", "The replicas converged")
	if c := chartstest.Read(t, page, "run1-story-lost"); len(c.Areas(charts.Bad)) > 0 || len(c.Areas(charts.Muted)) != 1 {
		t.Error("excused losses are drawn as violations")
	}
}

func TestMissingDeliveryContradictsNothing(t *testing.T) {
	r := withoutBacklog()
	wantTexts(t, report(t, r), "None was overdue", "converged")
	r.Verdicts[3].Properties = []Property{{ID: eventualDelivery, Violated: 3}}
	page := report(t, r)
	wantNoTexts(t, page, "None was overdue", "converged", "caught up")
	wantTexts(t, page, "Replicas lacked operations at the end.", "apart from lost ones")
}

func TestKnownDefectIsInTheHeadline(t *testing.T) {
	r := withoutBacklog()
	r.Verdicts[0].Known = []KnownDefect{{Build: "v0.5", Defect: "bad-receipts", What: "gives bad receipts", FixedIn: "v0.6", Count: 2, First: lostWrite()}}
	const explain = " --checker convergence/acknowledged-writes<"
	page := report(t, r)
	hero, rest, _ := strings.Cut(page, `<dl class="tiles">`)
	wantTexts(t, hero, "✓ pass with a known defect", "2 violations by the known defect bad-receipts of v0.5")
	opening, _, _ := strings.Cut(rest, "What happened")
	wantTexts(t, opening, "v0.5 gives bad receipts (bad-receipts, fixed in release v0.6).", "lgos-sim explain ."+explain)
	wantTexts(t, page, "2 acknowledged writes were lost (2 by a known defect).")
	wantNoTexts(t, page, "All 5 checkers passed", "converged", "caught up", "shrink", "expected failure")

	wantTexts(t, r.Grade().Why, ", apart from 2 violations by the known defect") // the viewer's headline

	other := sample()
	other.Seed = 9
	batch, _, _ := strings.Cut(report(t, r, other), "<article")
	wantTexts(t, batch, "A known defect caused violations in 1 run.", "in 1 of 2 runs", "lgos-sim explain partition-heal-7"+explain)

	r.Outcome, r.Verdicts[1].Outcome = Fail, Fail
	wantTexts(t, report(t, r), "found by the policy checker. The checkers also found 2 violations by the known defect")

	r.Verdicts[0].Outcome, r.Verdicts[0].Violations = Fail, []Violation{lostWrite()}
	wantNoTexts(t, report(t, r), "show how the known defect led to it")
}

func TestManyKnownDefectsAreCounted(t *testing.T) {
	r := sample()
	r.Verdicts[0].Known = []KnownDefect{{Build: "v0.2", Defect: "b", Count: 1}, {Build: "v0.1", Defect: "b", Count: 1}, {Build: "v0.2", Defect: "a", Count: 1}}
	if got, want := r.KnownSummary(), "3 violations by the known defect a of v0.2 and the known defect b of v0.1, v0.2"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	r.Verdicts[1].Known = []KnownDefect{{Build: "v0.3", Defect: "c", Count: 1}}
	if got, want := r.KnownSummary(), "4 violations by 3 known defects of v0.1, v0.2, v0.3"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
