package bench

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gonum.org/v1/plot"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
	"github.com/lifegraph-os/lgos-sim/internal/output/charts/sheet"
)

// Plot draws the distributions of delay, delay against bytes, and each metric with its confidence interval. A table with a
// Curve is drawn as lines instead. The format is html, svg or png.
func (t GossipTable) Plot(format string) ([]byte, error) { return drawHere(t, format) }

// gossipPage builds the page of a table.
type gossipPage struct {
	GossipTable
	shared []string // the words of the cases' names that all have, apart from the strategy
	styles styles
}

func (t GossipTable) sheet() sheet.Sheet {
	p := &gossipPage{GossipTable: t}
	var settings [][]string
	for _, c := range t.Cases {
		settings = append(settings, c.words()[1:])
	}
	p.shared = sharedWords(settings)
	s := sheet.Sheet{Title: "Broadcast strategies", Facts: p.facts(), Warnings: t.Warnings()}
	s.Lead = "How operations spread among whole nodes on a simulated network. Times are virtual, so they do not depend on the machine."
	switch {
	case t.Objective != nil:
		s.Sections = p.limitSections()
	case t.Curve != "":
		s.Sections = p.curveSections()
	default:
		s.Sections = append(p.delaySections(), p.metricsSection())
	}
	return s
}

func (p *gossipPage) facts() (facts []sheet.Fact) {
	if len(p.Cases) == 0 {
		return nil
	}
	scenario := cmp.Or(p.Cases[0].Scenario, "steady-gossip")
	if p.Cases[0].Fail > 0 {
		scenario = "a mass failure"
	}
	facts = append(facts, sheet.Fact{Name: "Scenario", Value: strings.Join(append([]string{scenario}, p.shared...), ", ")})
	networks := groupBy(p.Cases, func(c GossipSummary) string { return c.Network })
	for _, cases := range networks {
		text := strings.NewReplacer(",\n  ", ", ", ",\n", ", ", "\n", "; ").Replace(cases[0].Network)
		if own := without(sharedWords(setsOf(cases)), p.shared); len(networks) > 1 && len(own) > 0 {
			text = "with " + strings.Join(own, ", ") + ": " + text
		}
		facts = append(facts, sheet.Fact{Name: "Network", Value: text})
	}
	if len(p.Rows) > 0 {
		facts = append(facts, seedsFact(p.Rows[0].Seed, p.Cases[0].Runs))
	}
	return facts
}

func setsOf(cases []GossipSummary) (sets [][]string) {
	for _, c := range cases {
		sets = append(sets, c.Set)
	}
	return sets
}

// label names a case by its strategy, and by what tells it from the others.
func (p *gossipPage) label(words []string) string {
	return strings.Join(without(words, p.shared), ", ")
}

// intervalsNote says what the bars of a chart are.
func (p *gossipPage) intervalsNote() string {
	if slices.ContainsFunc(p.Cases, func(c GossipSummary) bool { return c.Runs > 1 }) {
		return "A mark is the mean over the runs, and its bar the 95 % confidence interval."
	}
	return "Each case ran once, so there are no confidence intervals; --repeat gives them."
}

// estimate returns a metric with its confidence interval, within what the metric can be.
func (e Estimate) estimate() sheet.Estimate {
	x := sheet.Estimate{Value: e.Mean, Low: max(0, e.Mean-e.Margin), High: e.Mean + e.Margin, AtLeast: e.LowerBound}
	if e.Unit == "%" {
		x.High = min(x.High, max(100, e.Mean))
	}
	return x
}

// heading is title without the unit, which a chart has at its axis.
func (e Estimate) heading() string {
	e.Unit = ""
	return capitalize(e.title())
}

// delaySections returns the distributions of delay, and delay against bytes. If the cases are too many for one chart,
// each setting has a section.
func (p *gossipPage) delaySections() (sections []sheet.Section) {
	measured := where(p.Cases, func(c GossipSummary) bool { return c.Figure(tailMetric).Runs > 0 })
	setting := func(c GossipSummary) []string {
		if len(measured) <= charts.Hues {
			return nil
		}
		c.Degree = 0
		return without(c.words()[1:], p.shared)
	}
	for _, cases := range groupBy(measured, func(c GossipSummary) string { return strings.Join(setting(c), ", ") }) {
		cost := sheet.XY{X: sheet.Axis{Label: "bytes received per delivery", Unit: "B"}, Y: sheet.Axis{Label: "delay, 99th percentile", Unit: "s"}}
		var curves []sheet.Series
		for _, c := range cases {
			name := p.label(without(c.words(), setting(c)))
			s := sheet.Series{Name: name, Style: p.styles.of(name), Form: sheet.MarksOnly}
			if bytes := c.Figure("bytes per delivery"); bytes.Runs > 0 {
				s.Points = []sheet.Point{{X: bytes.estimate(), Y: c.Figure(tailMetric).estimate()}}
			}
			cost.Series = append(cost.Series, s)
			curves = append(curves, p.delayCurve(c, name, s.Style))
		}
		sections = append(sections, sheet.Section{
			Title: strings.TrimSuffix("Delay: "+strings.Join(setting(cases[0]), ", "), ": "),
			Figures: []sheet.Figure{
				distributionFigure("Distribution of delay", curves),
				{Title: "Delay against bytes", Chart: cost, Caption: "Lower left is better. " + p.intervalsNote()},
			},
		})
	}
	return sections
}

const tailMetric = "delivery p99"

// delayCurve returns the cumulative distribution of the delays in all runs of a case.
func (p *gossipPage) delayCurve(c GossipSummary, name string, style int) sheet.Series {
	runs := where(p.Rows, func(r GossipRow) bool { return slices.Equal(r.settings(), c.settings()) })
	s := sheet.Series{Name: name, Style: style, Form: sheet.LineOnly}
	for i, delay := range pooledPercentiles(runs) {
		s.Points = append(s.Points, sheet.Point{X: sheet.Exactly(delay), Y: sheet.Exactly(float64(i + 1))})
	}
	return s
}

func distributionFigure(title string, curves []sheet.Series) sheet.Figure {
	caption := "From the request until another host applies the operation, over all runs."
	if slices.ContainsFunc(curves, func(s sheet.Series) bool { return len(s.Points) < 100 }) {
		caption += " A curve ends below 100 % where deliveries were still open at the end."
	}
	x, y := sheet.Axis{Label: "delay", Unit: "s", Log: true}, sheet.Axis{Label: "deliveries made by then", Unit: "%", Top: 100}
	return sheet.Figure{Title: title, Caption: caption, Chart: sheet.XY{X: x, Y: y, Series: curves}}
}

// metricsSection has a chart for each metric. It names those that are the same in all cases instead.
func (p *gossipPage) metricsSection() sheet.Section {
	s := sheet.Section{Title: "Metrics", Note: p.intervalsNote()}
	var strategies styles
	var constant []string
	for _, metric := range p.shownMetrics() {
		chart := sheet.Rows{X: sheet.Axis{Unit: metric.Unit}}
		varies := len(p.Cases) == 1
		for _, c := range p.Cases {
			row := sheet.Row{Name: p.label(c.words()), Text: "no value"}
			e := c.Figure(metric.Name)
			varies = varies || e != metric || e.Margin > 0
			if e.Runs > 0 {
				row.Marks = []sheet.Mark{{Estimate: e.estimate(), Style: p.styleOf(c, &strategies)}}
				row.Text = e.estimate().Text(e.Unit)
			}
			if e.Runs > 0 && e.Runs < c.Runs {
				row.Text += fmt.Sprintf(" (%d of %d runs)", e.Runs, c.Runs)
			}
			chart.Rows = append(chart.Rows, row)
		}
		if varies {
			s.Figures = append(s.Figures, sheet.Figure{Title: metric.heading(), Chart: chart})
		} else {
			constant = append(constant, metric.heading()+": "+metric.estimate().Text(metric.Unit))
		}
	}
	if len(constant) > 0 {
		s.Note += " These are the same in all cases. " + strings.Join(constant, ". ") + "."
	}
	return s
}

// styleOf returns the style that a case has in the charts of delay, or else that of its strategy.
func (p *gossipPage) styleOf(c GossipSummary, strategies *styles) int {
	for i, name := range p.styles {
		if len(without(strings.Split(name, ", "), c.words())) == 0 {
			return i
		}
	}
	return strategies.of(c.Strategy)
}

// curveSections returns the delays, the copies and the bytes against size or load, and the distribution at each point.
func (p *gossipPage) curveSections() []sheet.Section {
	lines := sheet.Section{Title: "Delay against " + p.Curve, Note: p.intervalsNote()}
	for _, metric := range []string{"delivery p50", tailMetric, "copies per node and operation", "bytes per delivery"} {
		lines.Figures = append(lines.Figures, p.curveFigure(metric))
	}
	lines.Note += p.describeSaturation()
	distributions := sheet.Section{Title: "Distributions of delay", Detail: true}
	for _, cases := range p.curves() {
		for chunk := range slices.Chunk(cases, charts.Hues) {
			var curves []sheet.Series
			for i, c := range chunk {
				curves = append(curves, p.delayCurve(c, p.positionText(c), i))
			}
			distributions.Figures = append(distributions.Figures, distributionFigure(p.label(chunk[0].series(p.Curve)), curves))
		}
	}
	return []sheet.Section{lines, distributions}
}

// describeSaturation returns a sentence, after a space, about the loads at which the strategies were saturated, or "".
func (p *gossipPage) describeSaturation() string {
	var loads []string
	for _, cases := range p.curves() {
		if last := cases[len(cases)-1]; p.Curve == LoadCurve && saturated(cases[0], last) {
			loads = append(loads, p.label(last.series(p.Curve))+" at "+p.positionText(last))
		}
	}
	if len(loads) == 0 {
		return ""
	}
	return " These are saturated: " + strings.Join(loads, "; ") + "."
}

func (p *gossipPage) positionText(c GossipSummary) string {
	if p.Curve == LoadCurve {
		return charts.Number(c.position(p.Curve)) + "/s"
	}
	return charts.Amount(c.position(p.Curve), "B")
}

// curveFigure draws one metric. Sizes, loads, delays and bytes have logarithmic axes.
func (p *gossipPage) curveFigure(metric string) sheet.Figure {
	chart := sheet.XY{X: sheet.Axis{Label: curveAxis(p.Curve), Log: true}}
	for style, cases := range p.curves() {
		s := sheet.Series{Name: p.label(cases[0].series(p.Curve)), Style: style}
		for _, c := range cases {
			e := c.Figure(metric)
			if e.Runs == 0 {
				continue
			}
			x := cmp.Or(c.position(p.Curve), 1) // the axis has no place for a padding of 0
			// A search's rates lie too close together for a tick at each.
			if p.Objective == nil {
				chart.X.Ticks = appendNew(chart.X.Ticks, plot.Tick{Value: x, Label: p.positionText(c)})
			}
			chart.Y = sheet.Axis{Unit: e.Unit, Log: e.Unit != "" && e.Unit != "%"}
			s.Points = append(s.Points, sheet.Point{X: sheet.Exactly(x), Y: e.estimate()})
		}
		chart.Series = append(chart.Series, s)
	}
	return sheet.Figure{Title: Estimate{Name: metric}.heading(), Chart: chart}
}
