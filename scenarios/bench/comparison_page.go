package bench

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"gonum.org/v1/gonum/stat/distuv"

	"github.com/lifegraph-os/lgos-sim/internal/measure/gate"
	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
	"github.com/lifegraph-os/lgos-sim/internal/output/charts/sheet"
	"github.com/lifegraph-os/lgos-sim/results"
)

// Comparison is a Result that shows two builds.
type Comparison struct {
	results.Comparison            // its times and memory are drawn, unless Costs has them
	Costs              gate.Table // may be empty
	Limit              *float64   // the gate's; may be nil
	Earlier, Later     SavedRows  // the rounds of the builds Before and After
	Series             *Series    // whose last build is the later one
	Text               string     // the comparison as it was printed
}

func (c Comparison) String() string { return c.Text }

// comparedRow is a measure that has a ratio.
type comparedRow struct {
	results.Change
	verdict        string
	detail         string // on its worst round; may be empty
	limit          *float64
	earlier, later sheet.Estimate
}

// The styles of a ratio's mark.
const (
	noDifference = iota
	worse
	better
	undecided
)

func styleNames() []string { return []string{"no difference seen", "worse", "better", "undecided"} }

func (r comparedRow) style() int {
	switch {
	case r.verdict == string(gate.Undecided):
		return undecided
	case r.What == results.Slower || r.What == results.Larger:
		return worse
	case r.What == results.Faster || r.What == results.Smaller:
		return better
	case r.What == results.TooFew:
		return undecided
	}
	return noDifference
}

// summary counts the rows of each style, and those that fail the gate.
func (c Comparison) summary(rows []comparedRow) string {
	var counts []string
	for style, name := range styleNames() {
		if n := len(where(rows, func(r comparedRow) bool { return r.style() == style })); n > 0 {
			counts = append(counts, fmt.Sprintf("%s: %d", name, n))
		}
	}
	if c.Limit != nil {
		counts = append(counts, fmt.Sprintf("beyond the limit of %s: %d", charts.Amount(*c.Limit, "share"), len(c.Costs.With(gate.Fail))))
	}
	return strings.Join(counts, "; ")
}

func (c Comparison) sheet() sheet.Sheet {
	s := sheet.Sheet{Title: "Two builds: bench " + c.Benchmark, Lead: fmt.Sprintf("%s, against %s.", capitalize(c.After), c.Before)}
	own := c.Series.builds[len(c.Series.builds)-1].first.sheet()
	rows := c.rows()
	s.Facts = append([]sheet.Fact{{Name: "Metrics", Value: c.summary(rows)}}, where(own.Facts, func(f sheet.Fact) bool { return f.Name != seedsName })...)
	s.Facts = append(s.Facts, sheet.Fact{Name: "Rounds", Value: c.describeRounds()})
	s.Warnings = own.Warnings
	if c.Informs {
		s.Warnings = append(s.Warnings, "The rounds were not interleaved, so differences in time and memory are only indicative.")
	}
	caseOf := func(r comparedRow) string { return strings.TrimSuffix(strings.TrimSuffix(r.Name, metricOf(r)), "/") }
	group, member := caseOf, metricOf
	if len(groupBy(rows, metricOf)) < len(groupBy(rows, caseOf)) {
		group, member = metricOf, caseOf
	}
	for i, rows := range groupBy(rows, group) {
		section := c.section(rows, member)
		section.Title = strings.ReplaceAll(group(rows[0]), "/", ", ")
		if i == 0 {
			section.Note = "A build's mark is the median of its rounds, and its bar the 95 % confidence interval of that median, or the range of fewer " +
				"than 6 rounds. The ratio compares the rounds with a rank test, and its intervals hold for all rows together, so it decides, together with the ratio of the sums."
		}
		s.Sections = append(s.Sections, section)
	}
	return s
}

func metricOf(r comparedRow) string {
	_, metric := path.Split(r.Name)
	return metric
}

func (c Comparison) describeRounds() string {
	text := fmt.Sprint(c.Series.Len())
	if c.Paired {
		text += " of each build, interleaved"
	}
	if c.Series.Stride > 0 {
		text += fmt.Sprintf(", with new seeds in each, from %d on", c.Series.Seed)
	}
	return text
}

// rows returns the gate's rows, and then the times and memory that it does not have.
func (c Comparison) rows() (rows []comparedRow) {
	for _, r := range c.Costs.Rows {
		rows = append(rows, comparedRow{Change: r.Change, verdict: string(r.Verdict), detail: r.Detail(), limit: c.Limit})
	}
	for _, change := range c.Changes {
		if change.Kind.Exact() || slices.ContainsFunc(rows, func(r comparedRow) bool { return r.Name == change.Name }) {
			continue
		}
		row := comparedRow{Change: change}
		if change.What != results.NoDifference {
			row.verdict = string(change.What)
		}
		if c.Informs && (row.style() == worse || row.style() == better) {
			row.verdict = "seems " + row.verdict
		}
		rows = append(rows, row)
	}
	for i := range rows {
		r := &rows[i]
		r.earlier, r.later = c.estimates(r.Change)
		if c.Benchmark == "gossip" {
			r.Name = MetricLabel(r.Name)
		}
	}
	return rows
}

// estimates returns both builds' medians with their intervals, from the rounds that were compared.
func (c Comparison) estimates(change results.Change) (earlier, later sheet.Estimate) {
	before, after := c.Earlier.values(change.Name), c.Later.values(change.Name)
	isCost := slices.ContainsFunc(c.Costs.Rows, func(r gate.Row) bool { return r.Name == change.Name })
	if isCost { // the gate has only complete pairs
		var was, is []float64
		for i := range min(len(before), len(after)) {
			if before[i] > gate.Missing && after[i] > gate.Missing {
				was, is = append(was, before[i]), append(is, after[i])
			}
		}
		before, after = was, is
	}
	earlier, later = medianInterval(change.Before, before), medianInterval(change.After, after)
	earlier.AtLeast, later.AtLeast = c.Earlier.isLowerBound(change.Name), c.Later.isLowerBound(change.Name)
	return earlier, later
}

// medianInterval returns a median with the narrowest interval between two values of equal rank from either end that has 95 %
// confidence, by the sign test. Below 6 values there is none, and it returns their range.
func medianInterval(median float64, values []float64) sheet.Estimate {
	if len(values) == 0 {
		return sheet.Exactly(median)
	}
	sorted := slices.Sorted(slices.Values(values))
	below := distuv.Binomial{N: float64(len(sorted)), P: 0.5} // how many values lie below the true median
	outside := 0
	for 2*below.CDF(float64(outside+1)) <= 0.05 {
		outside++
	}
	return sheet.Estimate{Value: median, Low: sorted[outside], High: sorted[len(sorted)-1-outside]}
}

// section draws both builds, and their ratio.
func (c Comparison) section(rows []comparedRow, nameOf func(comparedRow) string) sheet.Section {
	var names [][]string
	for _, r := range rows {
		names = append(names, strings.Split(nameOf(r), "/"))
	}
	var shared []string
	if len(rows) > 1 {
		shared = sharedWords(names)
	}
	builds := sheet.Rows{X: sheet.Axis{Label: "relative to the earlier build's median", Unit: "share", Centre: 1}, Styles: []string{c.Before, c.After}}
	ratios := sheet.Rows{X: sheet.Axis{Label: "later build divided by earlier", Centre: 1}, Styles: styleNames(), RuleName: "limit"}
	var details []string
	for i, r := range rows {
		name := strings.Join(without(names[i], shared), ", ")
		builds.Rows = append(builds.Rows, sheet.Row{
			Name: name, Text: r.earlier.Text(r.Unit) + " → " + r.later.Text(r.Unit),
			Marks: []sheet.Mark{{Estimate: divide(r.earlier, r.Before), Style: 0}, {Estimate: divide(r.later, r.Before), Style: 1}},
		})
		ratios.Rows = append(ratios.Rows, r.ratioRow(name))
		if r.detail != "" {
			details = append(details, capitalize(name)+" is "+r.detail+".")
		}
		if r.mediansDisagree() {
			details = append(details, fmt.Sprintf("The medians of %s point the other way, because the rounds differ more than the builds.", name))
		}
		if isFar := r.Ratio > 5 || r.Ratio < 0.2; isFar {
			builds.X.Log, ratios.X.Log = true, true
		}
	}
	caption := ""
	if len(shared) > 0 {
		caption = "All rows: " + strings.Join(shared, ", ") + "."
	}
	return sheet.Section{Figures: []sheet.Figure{{Title: "Both builds", Caption: caption, Chart: builds}, {Title: "Ratio", Caption: strings.Join(details, " "), Chart: ratios}}}
}

// mediansDisagree reports whether the builds' medians and the ratio lie on opposite sides. The ratio compares each round with
// its counterpart, while the two medians may come from different rounds.
func (r comparedRow) mediansDisagree() bool { return (r.After-r.Before)*(r.Ratio-1) < 0 }

func (r comparedRow) ratioRow(name string) sheet.Row {
	ratio := sheet.Exactly(r.Ratio)
	if r.What != results.TooFew {
		ratio.Low, ratio.High = r.Low, r.High
	}
	ratio.AtLeast = r.later.AtLeast && !r.earlier.AtLeast
	row := sheet.Row{Name: name, Text: strings.TrimSuffix(charts.Number(r.Ratio)+"×, "+r.verdict, ", "), Marks: []sheet.Mark{{Estimate: ratio, Style: r.style()}}}
	if r.mediansDisagree() {
		row.Text += fmt.Sprintf(" (medians: %s×)", charts.Number(r.After/r.Before))
	}
	if r.earlier.AtLeast || r.later.AtLeast {
		row.Text += " (of a lower bound)"
	}
	switch {
	case r.limit == nil:
	case r.Better == "higher":
		row.Rule = new(1 / (1 + *r.limit))
	default:
		row.Rule = new(1 + *r.limit)
	}
	return row
}

func divide(e sheet.Estimate, by float64) sheet.Estimate {
	e.Value, e.Low, e.High = e.Value/by, e.Low/by, e.High/by
	return e
}
