package bench

import (
	"cmp"
	"html"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/measure/gate"
	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
	"github.com/lifegraph-os/lgos-sim/internal/output/charts/chartstest"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/pagetest"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
)

// drawnPage is the page of a result, with assertions about what its charts show.
type drawnPage struct {
	*testing.T
	html string
}

func pageOf(t *testing.T, r Result) drawnPage {
	t.Helper()
	b, err := Draw(r, Setup{Baseline: results.Baseline{Build: results.Build{Commit: "c0ffee1", Dirty: true}}, Command: "lgos-sim bench <b>"}, "html")
	if err != nil {
		t.Fatal(err)
	}
	return drawnPage{t, string(b)}
}

func (p drawnPage) says(texts ...string) {
	p.Helper()
	for _, text := range texts {
		if !strings.Contains(html.UnescapeString(p.html), text) {
			p.Errorf("the page does not say %q", text)
		}
	}
}

type drawnChart struct {
	*testing.T
	chartstest.Chart
}

// chart returns the first chart with a title.
func (p drawnPage) chart(title string) drawnChart {
	p.Helper()
	id := regexp.MustCompile(`<title id="(\w+)-t">` + regexp.QuoteMeta(title) + `<`).FindStringSubmatch(p.html)
	if id == nil {
		p.Fatalf("the page has no chart %q", title)
	}
	return drawnChart{p.T, chartstest.Read(p.T, p.html, id[1])}
}

func at(x, y float64) chartstest.Point { return chartstest.Point{X: x, Y: y} }

func (c drawnChart) hasDot(style int, want chartstest.Point) {
	c.Helper()
	if dots := c.Dots(charts.Hue(style)); !slices.ContainsFunc(dots, func(dot chartstest.Point) bool { return c.Near(dot, want) }) {
		c.Errorf("%s: want a dot at %v, got %v", c.Title, want, dots)
	}
}

func (c drawnChart) hasLine(style int, want ...chartstest.Point) {
	c.Helper()
	if lines := c.Lines(charts.Hue(style)); !slices.ContainsFunc(lines, func(line []chartstest.Point) bool { return c.Match(line, want) }) {
		c.Errorf("%s: want the line %v, got %v", c.Title, want, lines)
	}
}

// hasEstimate checks a dot and its bar in a chart of rows, whose lowest has the height 0.
func (c drawnChart) hasEstimate(style int, height, value, low, high float64) {
	c.Helper()
	c.hasDot(style, at(value, height))
	if low != high {
		c.hasLine(style, at(low, height), at(high, height))
	}
}

// hasShape checks the centre of a mark that is no dot, and its number of corners.
func (c drawnChart) hasShape(colour charts.Colour, corners int, want chartstest.Point) {
	c.Helper()
	for i, box := range c.Boxes(colour) {
		within := box.X0 < want.X && want.X < box.X1 && box.Y0 < want.Y && want.Y < box.Y1
		if within && len(c.Areas(colour)[i]) == corners {
			return
		}
	}
	c.Errorf("%s: want %d corners around %v, got %v", c.Title, corners, want, c.Areas(colour))
}

func TestGossipPage(t *testing.T) {
	table, err := Gossip(GossipOptions{Strategies: []string{"flood", "plumtree"}, Nodes: []int{8}, Set: map[string][]string{"broadcasts": {"10"}}, Seed: 4, Repeat: 2})
	if err != nil {
		t.Fatal(err)
	}
	p := pageOf(t, table)
	p.says("c0ffee1, with uncommitted changes", "4 to 5, for 2 runs", "20 Mbit/s up", "steady-gossip, 8 nodes", "Delivered: 100 %")
	for i, c := range table.Cases {
		bytes, tail := c.Figure("bytes per delivery"), c.Figure("delivery p99")
		cost := p.chart("Delay against bytes")
		cost.hasDot(i, at(bytes.Mean, tail.Mean))
		cost.hasLine(i, at(bytes.Mean, max(0, tail.Mean-tail.Margin)), at(bytes.Mean, tail.Mean+tail.Margin))
		for _, e := range c.Figures {
			if strings.Contains(p.html, `-t">`+e.heading()+"<") {
				p.chart(e.heading()).hasDot(i, at(e.Mean, float64(1-i)))
			}
		}
		p.chart("Bytes per delivery").hasEstimate(i, float64(1-i), bytes.Mean, max(0, bytes.Mean-bytes.Margin), bytes.Mean+bytes.Margin)

		runs := table.Rows[2*i : 2*i+2] // they have equally many deliveries
		delays := slices.Sorted(slices.Values(slices.Concat(runs[0].DelayPercentiles, runs[1].DelayPercentiles)))
		var curve []chartstest.Point
		for percent := 1; percent <= 100; percent++ {
			curve = append(curve, at(delays[2*percent-1], float64(percent)))
		}
		p.chart("Distribution of delay").hasLine(i, curve...)
		if want := summarise(runs[:1]).Figure("delivery p90").Mean; runs[0].DelayPercentiles[89] != want {
			t.Errorf("the 90th percentile is %v, but the metric %v", runs[0].DelayPercentiles[89], want)
		}
	}
}

// overloaded is a load curve whose last point leaves half of the deliveries open.
func overloaded() (t GossipTable) {
	t.Curve = LoadCurve
	for i, every := range []string{"every=1s", "every=500ms"} {
		r := GossipRow{GossipCase: GossipCase{Strategy: "flood", Nodes: 9, Set: []string{every}}, DelayPercentiles: exactPercentiles([]float64{1, 2}, []float64{1, 2})}
		r.Figures = []results.Metric{{Name: "delivery p50", Value: 1, Unit: "s"}, {Name: tailMetric, Value: 2, Unit: "s"}, {Name: owedMetric, Value: 2}}
		if i == 1 {
			r.Figures[1].Value, r.LowerBounds, r.DelayPercentiles = 20, []string{tailMetric}, exactPercentiles([]float64{1, 20}, []float64{1})
		}
		t.Rows = append(t.Rows, r)
		t.Cases = append(t.Cases, summarise(t.Rows[i:]))
	}
	return t
}

func TestLowerBoundsAreMarked(t *testing.T) {
	table := overloaded()
	p := pageOf(t, table)
	tail := p.chart("Delivery p99")
	tail.hasLine(0, at(1, 2), at(2, 20))
	tail.hasShape(charts.Hue(0), 3, at(2, 20))
	if dots := tail.Dots(charts.Hue(0)); len(dots) != 1 {
		t.Errorf("a bound is drawn as a value: %v", dots)
	}
	if curve := p.chart("flood").Lines(charts.Hue(1))[0]; math.Round(curve[len(curve)-1].Y) != 50 {
		t.Errorf("the distribution ends at %v, although half of the deliveries are open", curve[len(curve)-1])
	}
	p.says("lower bound", "saturated: flood at 2/s")

	table.Curve = ""
	p = pageOf(t, table)
	p.chart("Delivery p99").hasShape(charts.Hue(1), 3, at(20, 0))
	p.says("≥ 20 s")
}

func twoSizes() (t GPUTable) {
	around := func(v float64) Spread { return Spread{0.8 * v, 2 * v} }
	for _, size := range []int{4000, 100} {
		s := float64(size) * 1e-6
		t.Rows = append(t.Rows,
			GPURow{Device: "cpu", Kernel: "matmul.f32", Size: size, Median: s, Spread: around(s), Equal: true},
			GPURow{Device: "cpu" + oneCore, Kernel: "matmul.f32", Size: size, Median: 1, Equal: true},
			GPURow{Device: "webgpu", Adapter: "Acme <9>", Software: true, Kernel: "matmul.f32", Size: size, Median: 10 * s, Spread: around(10 * s), Phases: GPUPhases{
				Runs: 3, Upload: s, Compute: 2 * s, Readback: 3 * s, Host: 4 * s,
				UploadSpread: around(s), ComputeSpread: around(2 * s), ReadbackSpread: around(3 * s), HostSpread: around(4 * s),
			}})
	}
	return t
}

func TestGPUPage(t *testing.T) {
	p := pageOf(t, twoSizes())
	p.says("Acme <9>", "is a software renderer", "The output of webgpu differs")
	hasTimes := func(c drawnChart, style int, factor float64) {
		c.hasLine(style, at(100, factor*100e-6), at(4000, factor*4000e-6))
		c.hasLine(style, at(100, factor*80e-6), at(100, factor*200e-6))
	}
	hasTimes(p.chart("Time of a job"), 0, 1)
	hasTimes(p.chart("Time of a job"), 1, 10)
	for phase := range 4 {
		hasTimes(p.chart("Phases on webgpu (software)"), phase, float64(phase+1))
	}
}

func TestGPUPageSaysWhatLibrariesLeaveOut(t *testing.T) {
	table := twoSizes()
	table.Peers = []GPURow{table.Rows[0]}
	table.Peers[0].Device = gonumName
	pageOf(t, table).says("The libraries' times have none of these")
}

func twoStrategies() TasksTable {
	runs := []TasksRun{{Seed: 1, Settled: 200, Accepted: 30, Standing: 10, Redundancy: 2.5}}
	return TasksTable{Rows: []TasksRow{
		newTasksRow(TasksCase{Strategy: "quorum-2", Byzantine: 0.2, Cheat: 1}, runs, 0.1),
		newTasksRow(TasksCase{Strategy: "spot-check", Byzantine: 0.2, Cheat: 1}, runs, 0.13),
	}}
}

func TestTasksPage(t *testing.T) {
	table := twoStrategies()
	p := pageOf(t, table)
	atEnd := p.chart("Wrong at the end")
	for i, r := range table.Rows {
		p.chart("Wrong when accepted").hasEstimate(i, float64(1-i), 0.15, r.Accepted.Low, r.Accepted.High)
		atEnd.hasEstimate(i, float64(1-i), 0.05, r.Standing.Low, r.Standing.High)
		p.chart("Redundancy").hasDot(i, at(2.5, float64(1-i)))
	}
	atEnd.hasShape(charts.Ink, 4, at(0.1, 1))
	bands := atEnd.Boxes(charts.Band)
	if len(bands) != 1 || !atEnd.Near(at(bands[0].X0, 0), at(0, 0)) || !atEnd.Near(at(bands[0].X1, bands[0].Y0+bands[0].Y1), at(0.13, 0)) {
		t.Errorf("want the bound alone as a band from 0 to 13 %%, got %v", bands)
	}
	if len(atEnd.Boxes(charts.Ink)) != 1 || len(atEnd.Lines(charts.Grid)) < 3 {
		t.Error("want one prediction, and a grid")
	}
	p.says("5 %, bound < 13 %", "5 %, predicted 10 %")
}

// slowerBuild compares 10 rounds, in which the later build's delay is about half as long again.
func slowerBuild(t *testing.T) Comparison {
	measure := func(name string, kind results.Kind, unit string, first, step float64) results.Measure {
		m := results.Measure{Name: name, Kind: kind, Unit: unit, Better: "lower"}
		for i := range 10 {
			m.Values = append(m.Values, first+step*float64(i))
		}
		return m
	}
	side := func(delay, step float64) SavedRows {
		return SavedRows{
			Rows:  []results.Measure{measure("a/peak", results.Occupied, "B", 1000, 10)},
			Costs: []results.Measure{measure("a/delay", results.Counted, "s", delay, step)},
		}
	}
	c := Comparison{Earlier: side(10, 1), Later: side(15, 2), Limit: new(0.1), Series: &Series{builds: []buildRounds{{first: twoSizes()}}, done: 10}}
	c.Comparison = results.Comparison{Benchmark: "gpu", Before: "v0.5", After: "this build", Paired: true, Confidence: gate.Confidence}
	var err error
	c.Costs, err = gate.Gate{Limit: c.Limit}.Run("gpu", 10, 10, func(int) (_, _ []results.Measure, _ error) { return c.Earlier.Costs, c.Later.Costs, nil }, c.Series.Label)
	if err = cmp.Or(err, c.Compare(c.Earlier.Rows, c.Later.Rows)); err != nil {
		t.Fatal(err)
	}
	return c
}

func TestComparisonPage(t *testing.T) {
	c := slowerBuild(t)
	p := pageOf(t, c)
	p.says("against v0.5", "Acme <9>", "worse: 1; beyond the limit of 10 %: 1", "14.5 s → 24 s", "10 of each build, interleaved",
		"worst at round 10: 19 s became 33 s")
	builds, ratios, delay := p.chart("Both builds"), p.chart("Ratio"), c.Costs.Rows[0]
	builds.hasEstimate(0, 1.18, 1, 11/14.5, 18/14.5) // of 10 values, the 2nd and the 9th
	builds.hasEstimate(1, 0.82, 24/14.5, 17/14.5, 31/14.5)
	builds.hasEstimate(1, -0.18, 1, 1010.0/1045, 1080.0/1045)
	ratios.hasEstimate(worse, 1, delay.Ratio, delay.Low, delay.High)
	ratios.hasShape(charts.Ink, 4, at(1.1, 1))
	ratios.hasDot(noDifference, at(1, 0))

	c.Later.LowerBounds = appendLowerBounds(nil, []results.Measure{{Name: "a/seed 2/delay" + lowerBoundSuffix}})
	p = pageOf(t, c)
	p.says("14.5 s → ≥ 24 s")
	p.chart("Ratio").hasShape(charts.Hue(worse), 3, at(delay.Ratio, 1))
}

func TestComparisonPageReconcilesMediansAndRatio(t *testing.T) {
	c := slowerBuild(t)
	if text, _ := Draw(c, Setup{}, "html"); strings.Contains(string(text), "(medians:") {
		t.Error("medians that agree with the ratio need no explanation")
	}
	row := &c.Costs.Rows[0]
	row.Before, row.After, row.Ratio = 0.169, 0.171, 0.994
	pageOf(t, c).says("169 ms → 171 ms", "0.994×", "(medians: 1.01×)", "point the other way")
}

func otherTables() (Table, CRDTTable, ScaleTable) {
	scale := ScaleTable{Seed: 1, Check: 800, Target: 1e6}
	for _, n := range []int{100, 200, 400, 800} {
		scale.Runs = append(scale.Runs, ScaleRun{Nodes: n, Delay: math.Log10(float64(n)), Durable: 1, Rights: float64(n * n)})
	}
	scale.fit()
	return Table{Rows: []Row{{Tool: ours, Workload: "jitter", Hosts: 1000, Deliveries: 9e6, CPUSeconds: 2, Target: 8e6}}},
		CRDTTable{Rows: []CRDTRow{{What: "typing", Of: "blog", Count: 10, Ours: 300, Unit: "ns", Peers: map[string]float64{yjs: 9000}}}}, scale
}

func TestHostPages(t *testing.T) {
	engine, crdt, scale := otherTables()
	rates := pageOf(t, engine).chart("Load jitter")
	rates.hasDot(0, at(4.5, 0))
	rates.hasShape(charts.Ink, 4, at(8, 0))
	typing := pageOf(t, crdt).chart("Typing")
	typing.hasDot(0, at(300, 1))
	typing.hasDot(1, at(9000, 0))
	p := pageOf(t, scale)
	p.chart("Rights").hasDot(0, at(400, 160_000))
	p.chart("Rights").hasDot(1, at(800, 640_000))
	p.chart("Delay p50").hasLine(4, at(100, 2), at(200, math.Log10(200)), at(400, math.Log10(400)), at(800, math.Log10(800)))
	overhead := TasksTable{Overhead: []OverheadRow{{Load: "no tasks", CPU: 3}, {Load: "tasks", CPU: 4}}}
	pageOf(t, overhead).chart("CPU time of a run").hasDot(0, at(4, 0))
}

func TestPagesInBrowser(t *testing.T) {
	slow.Skip(t)
	pagetest.Require(t)
	cases := overloaded()
	cases.Curve = ""
	engine, crdt, scale := otherTables()
	var files []string
	for name, r := range map[string]Result{
		"gossip": cases, "load": overloaded(), "gpu": twoSizes(), "tasks": twoStrategies(), "comparison": slowerBuild(t), "engine": engine, "crdt": crdt, "scale": scale,
	} {
		file := filepath.Join(t.TempDir(), name+".html")
		if err := os.WriteFile(file, []byte(pageOf(t, r).html), 0o644); err != nil {
			t.Fatal(err)
		}
		files = append(files, file)
	}
	pagetest.Run(t, "../../internal/testkit/pagetest/testdata/static.mjs", files...)
}
