package bench

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/measure/confidence"
	"github.com/lifegraph-os/lgos-sim/results"
)

// GossipTable is the result of the gossip benchmark.
type GossipTable struct {
	Cases []GossipSummary `json:"cases"`
	Rows  []GossipRow     `json:"rows"`
	Curve string          `json:"curve,omitempty"` // as in GossipOptions

	Objective *Objective    `json:"objective,omitempty"` // GossipOptions.Limit
	Limits    []GossipLimit `json:"limits,omitempty"`    // the results of its searches, whose points are the cases

	AllMetrics bool `json:"-"` // the text and the plot also show the metrics that only explain others; JSON and CSV always do

	leftOutCheckers bool // in the longer runs of a search, which are not among Rows
}

// GossipSummary summarizes the runs of one case.
type GossipSummary struct {
	GossipCase
	Runs    int        `json:"runs"`
	Figures []Estimate `json:"figures"`

	Published []PublishedFigure `json:"published,omitempty"` // if the scenario has some for the case's strategy
	Busiest   *Usage            `json:"busiest,omitempty"`   // only in a search for the limit
}

// Estimate summarizes a metric over the runs that report it.
type Estimate struct {
	Name   string  `json:"name"`
	Unit   string  `json:"unit,omitempty"`
	Runs   int     `json:"runs"`
	Mean   float64 `json:"mean"`
	StdErr float64 `json:"std_err"` // 0 for a single run
	Margin float64 `json:"margin"`  // half the width of the 95 % confidence interval, by Student's t

	LowerBound bool `json:"lower_bound,omitempty"` // in some run, see GossipRow.LowerBounds
}

func summarise(rows []GossipRow) GossipSummary {
	s := GossipSummary{GossipCase: rows[0].GossipCase, Runs: len(rows)}
	values := map[string][]float64{}
	for _, r := range rows {
		for _, m := range r.Figures {
			if values[m.Name] == nil {
				s.Figures = append(s.Figures, Estimate{Name: m.Name, Unit: m.Unit})
			}
			values[m.Name] = append(values[m.Name], m.Value)
		}
	}
	for i := range s.Figures {
		e := &s.Figures[i]
		x := confidence.Of(values[e.Name])
		e.Runs, e.Mean, e.StdErr, e.Margin = len(values[e.Name]), x.Mean, x.StdErr, x.Margin
		e.LowerBound = slices.ContainsFunc(rows, func(r GossipRow) bool { return slices.Contains(r.LowerBounds, e.Name) })
	}
	return s
}

// Figure returns the metric with the given name. Its Runs is 0 if no run reported it.
func (s GossipSummary) Figure(name string) Estimate {
	if i := slices.IndexFunc(s.Figures, func(e Estimate) bool { return e.Name == name }); i >= 0 {
		return s.Figures[i]
	}
	return Estimate{}
}

// title returns the metric's plain label and its unit. Names are keys in files and baselines, so they do not change.
func (e Estimate) title() string {
	label, own := map[string]string{
		"best reach in the first second":   "best reach in the first second",
		"by percolation at this size":      "predicted by percolation",
		"in an endless graph":              "predicted for an infinite graph",
		"reliability once mended":          "reached after repair",
		"healing time":                     "time to heal",
		"that views of 5 and 30 allow":     "limit for views of 5 and 30",
		"reliability in HyParView's paper": "HyParView paper, 10,000 nodes",
		everywhereAfterSaving + " p50":     "to all hosts p50 after saving",
		everywhereAfterSaving + " p100":    "to all hosts p100 after saving",
		"p99 over shortest paths":          "p99 relative to shortest paths",
	}[e.Name]
	if !own {
		if label = results.Label("conservation", e.Name); label != e.Name {
			label = strings.ToLower(label[:1]) + label[1:]
		}
	}
	return strings.TrimSuffix(label+", "+e.Unit, ", ")
}

// text formats the estimate with at least four digits, adding the number of runs if not all reported it.
func (e Estimate) text(runs int) string {
	if e.Runs == 0 {
		return "-"
	}
	places := max(0, 3-int(math.Log10(max(1, e.Mean))))
	if e.isCount() && e.Margin == 0 {
		places = 0
	}
	text := fmt.Sprintf("%.*f", places, e.Mean)
	if e.LowerBound {
		text = "≥ " + text
	}
	if e.Runs > 1 {
		text += fmt.Sprintf(" ± %.*f", places, e.Margin)
	}
	if e.Runs < runs {
		text += fmt.Sprintf(" (%d)", e.Runs)
	}
	return text
}

// isCount reports whether a metric is a whole number in each run.
func (e Estimate) isCount() bool {
	return slices.Contains([]string{owedMetric, openMetric, unsentMetric, "crashes and closed tabs", "Byzantine actions", "broadcasts held to their law"}, e.Name)
}

// internal reports whether a metric only checks the benchmark or breaks down another.
func (e Estimate) internal() bool {
	return strings.HasPrefix(e.Name, "bytes of ") || strings.HasSuffix(e.Name, afterSaving) || isTimeToAll(e.Name) ||
		slices.Contains([]string{offeredMetric, achievedMetric, "broadcasts held to their law", "neighbours per node", "p99 over shortest paths"}, e.Name)
}

// shownMetrics returns each metric that any case reports and that the text and the plot show, once. It omits counts of
// what never occurred.
func (t GossipTable) shownMetrics() []Estimate {
	var all GossipSummary
	for _, c := range t.Cases {
		for _, e := range c.Figures {
			if all.Figure(e.Name).Runs == 0 && (t.AllMetrics || !e.internal()) {
				all.Figures = append(all.Figures, e)
			}
		}
	}
	return slices.DeleteFunc(all.Figures, func(e Estimate) bool {
		occurred := slices.ContainsFunc(t.Cases, func(c GossipSummary) bool { return c.Figure(e.Name).Mean != 0 })
		return !occurred && (e.isCount() || strings.HasPrefix(e.Name, "bytes of "))
	})
}

// String formats the table in at most 100 columns.
func (t GossipTable) String() string {
	if t.Curve != "" && !t.AllMetrics {
		return t.networks() + t.curveText() + t.limitsText() + t.notes() + t.warningsText()
	}
	text := t.columns(3, 20)
	if len(t.Cases)%4 == 0 {
		narrow := t.columns(4, 15)
		if !slices.ContainsFunc(strings.Split(narrow, "\n"), func(line string) bool { return results.Width(line) > results.Columns }) {
			text = narrow
		}
	}
	return t.networks() + text + t.publishedText() + t.limitsText() + t.notes() + t.warningsText()
}

// notes explains the table.
func (t GossipTable) notes() string {
	notes := t.currentNotes()
	if t.showsLowerBound() {
		notes = append(notes, "≥ marks a lower bound: a delivery that was still open at the end counts as made then")
	}
	if t.leftOutCheckers || slices.ContainsFunc(t.Rows, func(r GossipRow) bool { return !r.AllCheckers }) {
		notes = append(notes, fmt.Sprintf("seed %d had all checkers, and later seeds only %s (--all-checkers runs all)", t.Rows[0].Seed, measuringChecker))
	} else if len(t.Rows) > 0 {
		notes = append(notes, "every seed had all checkers")
	}
	if slices.ContainsFunc(t.Cases, func(c GossipSummary) bool { return c.Runs > 1 }) {
		notes = append(notes, "means over runs ± 95 % confidence (in brackets: the number of runs, if not all report the metric)")
	} else if t.Objective != nil {
		notes = append(notes, "the table has the short runs, at one seed each; \"may be\" ends a 95 % prediction interval")
	} else {
		notes = append(notes, "each case ran at one seed, so a difference may be chance (--repeat gives confidence intervals)")
	}
	notes = append(notes, "redundancy, hops and copies cover the later half of the broadcasts")
	if slices.ContainsFunc(t.Cases, func(c GossipSummary) bool { return c.Fail == 0 }) {
		notes = append(notes, "deliveries and bytes cover that half too, and all broadcasts since the first fault",
			"delays count from the request, at honest replicas that stayed up meanwhile")
	}
	return strings.Join(notes, ";\n") + "\n"
}

func (t GossipTable) showsLowerBound() bool {
	return slices.ContainsFunc(t.Cases, func(c GossipSummary) bool {
		return strings.Contains(t.cellsOf(c), "≥") || slices.ContainsFunc(c.Published, func(p PublishedFigure) bool { return p.Ours.LowerBound })
	})
}

// currentNotes explains the cases that GossipOptions.Current added. A case's settings may have changed its degree.
func (t GossipTable) currentNotes() (notes []string) {
	current := where(t.Cases, func(c GossipSummary) bool { return c.Current })
	for _, cases := range groupBy(current, func(c GossipSummary) int { return c.possibleDegree() }) {
		c, when := cases[0], "unless you change them"
		if fanout := c.value("fanout"); fanout != "" {
			when = "with fanout=" + fanout
		}
		notes = append(notes, fmt.Sprintf("%s at degree %d is what the nodes run %s", c.Strategy, c.possibleDegree(), when))
	}
	return notes
}

// columns formats n cases at a time, with a line for each metric.
func (t GossipTable) columns(n, cellWidth int) string {
	var b strings.Builder
	for cases := range slices.Chunk(t.Cases, n) {
		line := func(title string, cell func(GossipSummary) string) {
			const width = 36
			if len(title) > width {
				b.WriteString(title + "\n")
				title = ""
			}
			fmt.Fprintf(&b, "%-*s", width, title)
			for _, c := range cases {
				fmt.Fprintf(&b, " %*s", cellWidth, cell(c))
			}
			b.WriteByte('\n')
		}
		for i := range cases[0].words() {
			line("", func(c GossipSummary) string { return append(c.words(), "")[i] })
		}
		for _, e := range t.shownMetrics() {
			if slices.ContainsFunc(cases, func(c GossipSummary) bool { return c.Figure(e.Name).Runs > 0 }) {
				line(e.title(), func(c GossipSummary) string { return c.Figure(e.Name).text(c.Runs) })
			}
		}
		b.WriteByte('\n')
	}
	return b.String()
}

// JSON returns the table in its file format, including every run.
func (t GossipTable) JSON() ([]byte, error) {
	b, err := json.MarshalIndent(t, "", "  ")
	return append(b, '\n'), err
}

// CSV returns one line per case and metric.
func (t GossipTable) CSV() ([]byte, error) {
	lines := [][]string{{"strategy", "nodes", "set", "fail", "figure", "unit", "runs", "mean", "std_err", "margin", "degree", "model", "lower_bound"}}
	for _, c := range t.Cases {
		for _, e := range c.Figures {
			lines = append(lines, csvLine(c.GossipCase, e))
		}
	}
	for _, l := range t.Limits {
		lines = append(lines, csvLine(l.GossipCase, Estimate{Name: "highest sustained rate", Unit: "1/s", Runs: cmp.Or(l.confirmation().Runs, t.Cases[0].Runs), Mean: l.Sustained, LowerBound: l.Missed == 0}))
	}
	var b bytes.Buffer
	err := csv.NewWriter(&b).WriteAll(lines)
	return b.Bytes(), err
}

func csvLine(c GossipCase, e Estimate) (line []string) {
	for _, v := range []any{c.Strategy, c.Nodes, strings.Join(c.Set, " "), c.Fail, e.Name, e.Unit, e.Runs, e.Mean, e.StdErr, e.Margin, c.Degree, c.Model, e.LowerBound} {
		line = append(line, fmt.Sprint(v))
	}
	return line
}
