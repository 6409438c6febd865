package gate

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/plural"
	"github.com/lifegraph-os/lgos-sim/results"
)

// Verdict is the result for one cost, as a table shows it.
type Verdict string

// The verdicts. All but the first two pass.
const (
	Fail         Verdict = "fail"      // the whole interval is beyond the limit
	Undecided    Verdict = "undecided" // only the estimate is
	Worse        Verdict = "worse"     // with confidence, but within the limit
	Better       Verdict = "better"
	TooFew       Verdict = "too few samples" // for an interval
	NoDifference Verdict = ""
)

// Row compares one cost.
type Row struct {
	results.Change
	Verdict Verdict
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

// Line formats a row. The layout has six strings: name, before, after, ratio, interval and verdict.
func (r Row) Line(layout string) string {
	before, after := results.Amount(r.Before, r.Unit), results.Amount(r.After, r.Unit)
	text := fmt.Sprintf(layout, r.Name, before, after, ratioText(r.Ratio), r.Interval(), r.Verdict)
	return strings.TrimRight(text, " ") + "\n"
}

// String formats the table for a terminal. What a row's name has before its last slash becomes a heading.
func (t Table) String() string {
	const headingWidth = 30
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
			fmt.Fprintf(&b, "        %-*s %9s %9s %6s %12s\n", headingWidth, heading, "before", "after", "ratio", "interval")
		}
		b.WriteString(r.Line("          %-28s %9s %9s %6s %12s  %s"))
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
