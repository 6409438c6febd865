package bench

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strings"
	"text/tabwriter"

	"gonum.org/v1/gonum/stat"
	"gonum.org/v1/gonum/stat/distuv"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/results"
)

// ScaleRun is what one size of the scale benchmark measured. Bytes are those of frames, without the transport's headers.
type ScaleRun struct {
	Nodes       int     `json:"nodes"`
	Delay       float64 `json:"delay_p50_s"` // from the request for a write until a replica applies it
	SlowDelay   float64 `json:"delay_p99_s"`
	Durable     float64 `json:"durable_p50_s"`      // from the request until a quorum of beacons has it
	IdleBytes   float64 `json:"idle_bytes_per_s"`   // that the mean node receives without writes
	Bytes       float64 `json:"bytes_per_s"`        // the same with writes
	BeaconBytes float64 `json:"beacon_bytes_per_s"` // that the busiest beacon sends and receives
	BeaconLinks float64 `json:"beacon_links_per_s"` // new connections of the beacon that has most
	Rights      float64 `json:"rights_bytes"`       // of the genesis, which lists the members
	Heads       float64 `json:"heads"`              // a host's largest frontier; the mean over the hosts
	Missing     int     `json:"missing"`            // deliveries that had not happened at the end, and that the delays leave out
	Events      uint64  `json:"events"`
	Digest      string  `json:"digest"`
	CPU         float64 `json:"cpu_s"`

	Unsent      int         `json:"unsent,omitempty"`      // writes that their authors had not saved at the end; their deliveries are missing
	AfterSaving ScaleDelays `json:"after_saving,omitzero"` // missing up to v0.6, where the delays above had this meaning
}

// ScaleDelays has the delays of a ScaleRun, counted from when the author has saved a write.
type ScaleDelays struct {
	Delay     float64 `json:"delay_p50_s"`
	SlowDelay float64 `json:"delay_p99_s"`
	Durable   float64 `json:"durable_p50_s"`
}

// ScaleFit is the least-squares line A + B·x of one metric, where x is the number of hosts or its decimal logarithm.
type ScaleFit struct {
	Metric      string  `json:"metric"`
	Unit        string  `json:"unit,omitempty"`
	Logarithmic bool    `json:"logarithmic,omitempty"`
	A           float64 `json:"a"`
	B           float64 `json:"b"`

	Predicted float64 `json:"predicted,omitempty"` // at the table's Check
	Measured  float64 `json:"measured,omitempty"`
	AtTarget  float64 `json:"at_target"`
	Margin    float64 `json:"margin"` // of AtTarget: its 95 % confidence interval, if the curve's form holds that far

	Limit   float64 `json:"limit,omitempty"`
	LimitOf string  `json:"limit_of,omitempty"` // where the limit comes from
	Reached float64 `json:"reached,omitempty"`  // the number of hosts at which the line meets the limit; 0 if it never does
}

// ScaleTable is one run of the scale benchmark.
type ScaleTable struct {
	Seed   uint64     `json:"seed"`
	Check  int        `json:"check,omitempty"` // the size of the last run, if the fits leave it out
	Target int        `json:"target"`
	Runs   []ScaleRun `json:"runs"` // by size
	Fits   []ScaleFit `json:"fits"`
}

// scaleMetric is a metric, with the form of its curve as theory gives it: hops grow with the logarithm of the hosts, and
// whatever counts members or writes grows in proportion. A form is never chosen by how well it fits.
type scaleMetric struct {
	ScaleFit
	of func(ScaleRun) float64
}

// scaleMetrics lists the metrics. last is the largest run.
func scaleMetrics(last ScaleRun) []scaleMetric {
	return []scaleMetric{
		{ScaleFit{Metric: "delay p50", Unit: "s", Logarithmic: true}, func(r ScaleRun) float64 { return r.Delay }},
		{ScaleFit{Metric: "delay p99", Unit: "s", Logarithmic: true}, func(r ScaleRun) float64 { return r.SlowDelay }},
		{ScaleFit{Metric: "durable p50", Unit: "s", Logarithmic: true}, func(r ScaleRun) float64 { return r.Durable }},
		{ScaleFit{Metric: "node, idle", Unit: "B/s", Logarithmic: true}, func(r ScaleRun) float64 { return r.IdleBytes }},
		{ScaleFit{Metric: "node", Unit: "B/s", Limit: 10e6 / 8, LimitOf: "an uplink of 10 Mbit/s, assumed"}, func(r ScaleRun) float64 { return r.Bytes }},
		{ScaleFit{Metric: "beacon", Unit: "B/s", Limit: 1e9 / 8, LimitOf: "a link of 1 Gbit/s, assumed"}, func(r ScaleRun) float64 { return r.BeaconBytes }},
		{
			ScaleFit{
				Metric: "beacon links", Unit: "1/s", Limit: overlay.SideLinks / last.Durable,
				LimitOf: fmt.Sprintf("%d spare links, each held until its write is durable", overlay.SideLinks),
			},
			func(r ScaleRun) float64 { return r.BeaconLinks },
		},
		{ScaleFit{Metric: "rights", Unit: "B", Limit: op.MaxBytes, LimitOf: "the largest operation"}, func(r ScaleRun) float64 { return r.Rights }},
		{ScaleFit{Metric: "frontier", Unit: "heads", Limit: op.MaxDeps, LimitOf: "the parents of an operation"}, func(r ScaleRun) float64 { return r.Heads }},
	}
}

func (f *ScaleFit) x(nodes int) float64 {
	if f.Logarithmic {
		return math.Log10(float64(nodes))
	}
	return float64(nodes)
}

// fit sets Fits from Runs, of which at least three must differ in size from each other and from Check.
func (t *ScaleTable) fit() {
	last := t.Runs[len(t.Runs)-1]
	for _, m := range scaleMetrics(last) {
		f := m.ScaleFit
		var xs, ys []float64
		for _, r := range t.Runs {
			if r.Nodes != t.Check {
				xs = append(xs, f.x(r.Nodes))
				ys = append(ys, m.of(r))
			}
		}
		f.A, f.B = stat.LinearRegression(xs, ys, nil, false)
		if t.Check != 0 {
			f.Predicted = f.A + f.B*f.x(t.Check)
			f.Measured = m.of(last)
		}
		f.AtTarget = f.A + f.B*f.x(t.Target)
		f.Margin = f.margin(xs, ys, f.x(t.Target))
		if f.Limit > f.A && f.B > 0 && !f.Logarithmic {
			f.Reached = (f.Limit - f.A) / f.B
		}
		t.Fits = append(t.Fits, f)
	}
}

// margin returns half the 95 % confidence interval of the fitted line at x.
func (f *ScaleFit) margin(xs, ys []float64, x float64) float64 {
	n, mean := float64(len(xs)), stat.Mean(xs, nil)
	var residuals, spread float64
	for i := range xs {
		residuals += math.Pow(ys[i]-f.A-f.B*xs[i], 2)
		spread += math.Pow(xs[i]-mean, 2)
	}
	quantile := distuv.StudentsT{Sigma: 1, Nu: n - 2}.Quantile(0.975)
	return quantile * math.Sqrt(residuals/(n-2)*(1/n+math.Pow(x-mean, 2)/spread))
}

func (f *ScaleFit) title() string { return f.Metric + ", " + f.Unit }

func (f *ScaleFit) relativeError() string {
	if f.Measured == 0 {
		return ""
	}
	return fmt.Sprintf("%+.0f %%", 100*(f.Predicted/f.Measured-1))
}

func (f *ScaleFit) formula() string {
	sign, x := "+", "n"
	if f.B < 0 {
		sign = "-"
	}
	if f.Logarithmic {
		x = "log n"
	}
	return fmt.Sprintf("%s %s %s %s", results.Figure(f.A), sign, results.Figure(math.Abs(f.B)), x)
}

// String formats the runs, the fits, and the limits in the order in which a growing space meets them.
func (t ScaleTable) String() string {
	if len(t.Runs) == 0 {
		return ""
	}
	var b strings.Builder
	w := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	line := func(title string, cell func(ScaleRun) float64) {
		fmt.Fprint(w, title)
		for _, r := range t.Runs {
			fmt.Fprint(w, "\t", results.Figure(cell(r)))
		}
		fmt.Fprintln(w)
	}
	line("measured at n hosts", func(r ScaleRun) float64 { return float64(r.Nodes) })
	for _, m := range scaleMetrics(t.Runs[len(t.Runs)-1]) {
		line(m.title(), m.of)
	}
	line("deliveries missing", func(r ScaleRun) float64 { return float64(r.Missing) })
	if t.Runs[0].CPU > 0 {
		line("CPU time of the run, s", func(r ScaleRun) float64 { return r.CPU })
	}

	fmt.Fprint(w, "\nfitted\tcurve\t")
	if t.Check != 0 {
		fmt.Fprintf(w, "at %s\tmeasured\terror\t", results.Integer(t.Check))
	}
	fmt.Fprintf(w, "at %s\n", results.Integer(t.Target))
	for _, f := range t.Fits {
		fmt.Fprintf(w, "%s\t%s\t", f.title(), f.formula())
		if t.Check != 0 {
			fmt.Fprintf(w, "%s\t%s\t%s\t", results.Figure(f.Predicted), results.Figure(f.Measured), f.relativeError())
		}
		fmt.Fprintf(w, "%s ± %s\n", results.Figure(f.AtTarget), results.Figure(f.Margin))
	}

	fmt.Fprint(w, "\nlimited\tat n hosts\tby\n")
	limited := slices.DeleteFunc(slices.Clone(t.Fits), func(f ScaleFit) bool { return f.Reached == 0 })
	slices.SortFunc(limited, func(a, b ScaleFit) int { return cmp.Compare(a.Reached, b.Reached) })
	for _, f := range limited {
		fmt.Fprintf(w, "%s\t%s\t%s: %s\n", f.title(), results.Figure(f.Reached), results.Figure(f.Limit), f.LimitOf)
	}
	w.Flush()
	fmt.Fprintf(&b, "\nFigures above %s hosts are extrapolated. Their margins assume that each curve keeps its form.\n",
		results.Integer(t.Runs[len(t.Runs)-1].Nodes))
	for _, warning := range t.warnings() {
		b.WriteString(results.Row("warning: ", warning))
	}
	return b.String()
}

func (t ScaleTable) warnings() (all []string) {
	for _, r := range t.Runs {
		if r.Unsent > 0 {
			all = append(all, fmt.Sprintf("the offered load was not reached at %d hosts: the authors never sent %d of the writes", r.Nodes, r.Unsent))
		}
	}
	return all
}

// JSON returns the table in its file format.
func (t ScaleTable) JSON() ([]byte, error) {
	b, err := json.MarshalIndent(t, "", "  ")
	return append(b, '\n'), err
}

func (t *ScaleTable) measures() (out []results.Measure) {
	for _, r := range t.Runs {
		name := fmt.Sprintf("%d nodes/seed %d/", r.Nodes, t.Seed)
		out = append(out, noisy(results.Timed, name+"cpu", "s", r.CPU)...)
		for _, m := range scaleMetrics(r) {
			out = append(out, count(name+m.Metric, m.Unit, "lower", m.of(r)))
		}
		if d := r.AfterSaving; d != (ScaleDelays{}) {
			add := func(metric string, v float64) { out = append(out, count(name+metric+afterSaving, "s", "lower", v)) }
			add("delay p50", d.Delay)
			add("delay p99", d.SlowDelay)
			add("durable p50", d.Durable)
		}
		out = append(out, digest(name+"digest", r.Digest)...)
	}
	return out
}
