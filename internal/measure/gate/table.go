package gate

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/results"
)

// Verdict is the result for one cost, as a table shows it.
type Verdict string

// The verdicts. All but the first two pass.
const (
	Fail         Verdict = "fail"      // the whole interval is beyond the limit
	Undecided    Verdict = "undecided" // only the estimate is, or the ratio of the sums
	Worse        Verdict = "worse"     // with confidence, but within the limit
	Better       Verdict = "better"
	TooFew       Verdict = "too few samples" // for an interval
	NoDifference Verdict = ""
)

// Row compares one cost.
type Row struct {
	results.Change
	Extremes
	Verdict Verdict
}

// worsening returns by what factor a ratio of the row's cost is worse.
func (r Row) worsening(ratio float64) float64 {
	if r.Better == "higher" {
		return 1 / ratio
	}
	return ratio
}

// WorstRatio formats the ratio of the worst sample, if one got worse.
func (r Row) WorstRatio() string {
	if r.Worst.Label == "" {
		return ""
	}
	return ratioText(r.Worst.Ratio())
}

// notableFactor is how much worse a sample of a cost that passes must be to be named.
const notableFactor = 2

// Detail names the worst sample of a row that does not pass, or in which that sample stands out. Otherwise it returns "".
func (r Row) Detail() string {
	w := r.Worst
	passes := r.Verdict != Fail && r.Verdict != Undecided
	if w.Label == "" || passes && r.worsening(w.Ratio()) < notableFactor {
		return ""
	}
	return fmt.Sprintf("worst at %s: %s became %s; ratio of the sums %s",
		w.Label, results.Amount(w.Before, r.Unit), results.Amount(w.After, r.Unit), ratioText(r.SumRatio))
}

// Table compares the costs of one scenario or benchmark.
type Table struct {
	Name    string
	Samples int // of each build
	Rows    []Row
}

// With returns the rows that have a verdict.
func (t Table) With(v Verdict) []Row {
	return slices.DeleteFunc(slices.Clone(t.Rows), func(r Row) bool { return r.Verdict != v })
}

// HasInterval reports whether any row had enough samples for an interval.
func (t Table) HasInterval() bool {
	return slices.ContainsFunc(t.Rows, func(r Row) bool { return r.What != results.TooFew })
}

// Outcome returns Fail if a row fails, or else Unknown if one is undecided, or else Pass.
func (t Table) Outcome() results.Outcome {
	switch {
	case len(t.With(Fail)) > 0:
		return results.Fail
	case len(t.With(Undecided)) > 0:
		return results.Unknown
	}
	return results.Pass
}

// Names lists the rows that have a verdict.
func (t Table) Names(v Verdict) string {
	var names []string
	for _, r := range t.With(v) {
		names = append(names, r.Name)
	}
	return strings.Join(names, ", ")
}

// Doubts says why a table's undecided rows do not pass, and names the worst sample among them.
func (g Gate) Doubts(t Table) string {
	var byEstimate, bySum Table
	var worst Row
	for i, r := range t.With(Undecided) {
		if g.exceeds(r, r.Ratio) {
			byEstimate.Rows = append(byEstimate.Rows, r)
		} else {
			bySum.Rows = append(bySum.Rows, r)
		}
		if i == 0 || r.worsening(r.Worst.Ratio()) > worst.worsening(worst.Worst.Ratio()) {
			worst = r
		}
	}
	var doubts []string
	if len(byEstimate.Rows) > 0 {
		doubts = append(doubts, "the estimate exceeds the limit, but the interval does not, for "+byEstimate.Names(Undecided))
	}
	if len(bySum.Rows) > 0 {
		doubts = append(doubts, "a minority is so much worse that the sum exceeds the limit, for "+bySum.Names(Undecided))
	}
	return fmt.Sprintf("%s (%s is %s)", strings.Join(doubts, "; "), worst.Name, worst.Detail())
}

// Interval formats the confidence interval of the ratio, if there is one.
func (r Row) Interval() string {
	if r.What == results.TooFew {
		return ""
	}
	return ratioText(r.Low) + ".." + ratioText(r.High)
}

func ratioText(ratio float64) string {
	if ratio >= 100 {
		return fmt.Sprintf("%.3g", ratio)
	}
	return fmt.Sprintf("%.2f", ratio)
}

// Line formats a row. The layout has seven strings: name, before, after, ratio, interval, the worst ratio and verdict.
func (r Row) Line(layout string) string {
	before, after := results.Amount(r.Before, r.Unit), results.Amount(r.After, r.Unit)
	text := fmt.Sprintf(layout, r.Name, before, after, ratioText(r.Ratio), r.Interval(), r.WorstRatio(), r.Verdict)
	return strings.TrimRight(text, " ") + "\n"
}

// String formats the table for a terminal. What a row's name has before its last slash becomes a heading.
func (t Table) String() string {
	const headingWidth = 28
	var b strings.Builder
	previous := ""
	for i, r := range t.Rows {
		slash := strings.LastIndex(r.Name, "/")
		heading := cmp.Or(r.Name[:max(slash, 0)], t.Name)
		r.Name = r.Name[slash+1:]
		if i == 0 || heading != previous {
			previous = heading
			if results.Width(heading) > headingWidth {
				b.WriteString(results.Row("        ", heading))
				heading = ""
			}
			fmt.Fprintf(&b, "        %-*s %9s %9s %6s %12s %6s\n", headingWidth, heading, "before", "after", "ratio", "interval", "worst")
		}
		b.WriteString(r.Line("          %-26s %9s %9s %6s %12s %6s  %s"))
		if detail := r.Detail(); detail != "" {
			b.WriteString(results.Row("            ", detail))
		}
	}
	return b.String()
}

// Summary gives the result of a comparison with a build in a sentence. sample is the word for one, such as seed.
func (g Gate) Summary(tables []Table, build, sample string) string {
	var all Table
	var sizes []int
	for _, t := range tables {
		all.Rows = append(all.Rows, t.Rows...)
		sizes = append(sizes, t.Samples)
	}
	if len(all.Rows) == 0 {
		return "no metric was compared with " + build
	}
	worse, margin := len(all.With(Worse)), ""
	if g.Limit != nil {
		worse = len(all.With(Fail))
		margin = " by more than " + results.Amount(*g.Limit, "share")
	}
	if n := len(all.With(Undecided)); n > 0 {
		margin += fmt.Sprintf(", and %d undecided", n)
	}
	samples := plural.Count(slices.Max(sizes), sample)
	if slices.Min(sizes) < slices.Max(sizes) {
		samples = fmt.Sprintf("%d to %s", slices.Min(sizes), samples)
	}
	return fmt.Sprintf("%d of %s worse than in %s%s (%s, %v %% confidence)",
		worse, plural.Count(len(all.Rows), "metric"), build, margin, samples, 100*Confidence)
}
