package results

import (
	"bytes"
	_ "embed"
	"fmt"
	"html/template"
	"io"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
)

// ReportName is the file name of the report beside a record.
const ReportName = "report.html"

// The report's latency charts select their distributions by these words in their names.
const (
	DeliveryWord = "of hosts" // time from saving an operation until a share of its replicas has it
	DurableWord  = "durable"  // time from a request until it is answered as durable
)

//go:embed report.html
var reportHTML string

// StyleSheet returns the report's CSS, for other pages that should look like it. It has light and dark colours.
func StyleSheet() template.CSS { return template.CSS(charts.CSS) }

// DetailLimit is how many runs a report shows in full. With more runs it lists all, and shows those that went wrong.
const DetailLimit = 12

// WriteBatchReport writes one self-contained page about one run or many. It loads no script, font or image. The batch's outcome
// may also depend on runs that left no record.
func WriteBatchReport(w io.Writer, records []*Record, outcome Outcome) error {
	t, err := template.New("report").Funcs(template.FuncMap{
		"integer": func(n any) string {
			switch n := n.(type) {
			case int:
				return Integer(n)
			case uint64:
				return Integer(n)
			}
			return fmt.Sprint(n)
		},
		"span": Span, "bytes": Bytes, "plural": plural, "badge": outcomeBadge, "legend": charts.Legend,
		"explain": explain, "explainMetric": explainMetric, "counters": countCounters,
		"percentile": func(d Distribution, q float64) string {
			if len(d.Values) == 0 {
				return "–"
			}
			return Amount(d.At(q), d.Unit)
		},
		"short": func(s string) string { return s[:min(len(s), 12)] },
		"css":   StyleSheet,
		"inc":   func(i int) int { return i + 1 },
		"level": func() int { // of the headings within a run
			if len(records) == 1 {
				return 2
			}
			return 3
		},
	}).Parse(reportHTML)
	if err != nil {
		return err
	}
	var b bytes.Buffer
	p := newPage(records)
	p.Grade = outcome
	if err := t.Execute(&b, p); err != nil {
		return err
	}
	_, err = b.WriteTo(w)
	return err
}

// page is the template's data.
type page struct {
	Title    string
	Grade    Outcome
	Tally    []tally    // runs by graded outcome
	Runs     []*runView // worst first
	Shown    []*runView // in full
	Findings []*finding // of several runs
	Several  bool
	Known    int // runs in which a known defect has shown
}

type tally struct {
	Outcome Outcome
	N       int
}

// runView is one run of the page. The fields from Commands on are set only if the run is shown in full.
type runView struct {
	*Record
	ID       string
	Graded   Grade
	Checkers []checkerRow
	Problems []problem
	dir      string // of the record, relative to the report

	Commands  []command
	Story     story
	Versions  story
	Load      story
	Slowest   []slowRow
	Work      unfinishedWork
	Latencies []figure
	Others    []Distribution // those that are in no chart
	Bars      figure
	Sums      []FaultSum
	Counters  []counter
	Actions   []byzantineAction
	Facts     []fact
}

type fact struct{ Name, Value string }

func newPage(records []*Record) *page {
	p := &page{Title: "lgos-sim", Several: len(records) != 1}
	for i, r := range records {
		v := &runView{Record: r, ID: fmt.Sprintf("run%d", i+1), Graded: r.Grade(), Checkers: checkerRows(r), dir: r.Dir(".", p.Several)}
		v.Problems = problems(r, v.Checkers)
		p.Runs = append(p.Runs, v)
		if len(r.KnownDefects()) > 0 {
			p.Known++
		}
	}
	slices.SortStableFunc(p.Runs, func(a, b *runView) int { return worstFirst(a.Graded.Outcome, b.Graded.Outcome) })
	for _, o := range Outcomes() {
		n := 0
		for _, r := range p.Runs {
			if r.Graded.Outcome == o {
				n++
			}
		}
		if n > 0 {
			p.Tally = append(p.Tally, tally{o, n})
		}
	}
	for _, v := range p.Runs {
		if len(p.Shown) < DetailLimit && (len(p.Runs) <= DetailLimit || v.Graded.Outcome != Pass) {
			v.fill()
			p.Shown = append(p.Shown, v)
		}
	}
	if len(records) == 1 {
		p.Title = records[0].Name() + " · lgos-sim"
	} else {
		p.Findings = findings(p.Runs)
	}
	return p
}

// Address returns where the run is shown in full: in this page, or else in the report in its own folder.
func (p *page) Address(v *runView) string {
	if slices.Contains(p.Shown, v) {
		return "#" + v.ID
	}
	return fileAddress(v.dir, ReportName)
}

// fill prepares the run to be shown in full.
func (v *runView) fill() {
	r := v.Record
	v.Commands = v.allowExec(commands(v.dir, v.Problems))
	v.Sums = SumFaults(r.Faults, r.Virtual)
	v.Story, v.Versions, v.Bars = v.story(), v.versions(), v.traffic()
	v.Load, v.Slowest, v.Work = v.load(), v.slowest(), r.unfinishedWork()
	v.Latencies = []figure{
		v.latency("delivery", "Delivery latency", DeliveryWord,
			"Of the operations that reached this many of their honest replicas, the share that had, by the time since they were saved."),
		v.latency("durable", "Time until a write is durable", DurableWord,
			"Of the writes that became durable, the share that had, by the time since the request."),
	}
	if times := r.TaskTimes(); len(times) > 0 {
		v.Latencies = append(v.Latencies, v.taskTimes(times))
	}
	for _, d := range r.Distributions {
		if d.Count > 0 && !slices.ContainsFunc(v.Latencies, func(f figure) bool {
			return slices.ContainsFunc(f.Distributions, func(e Distribution) bool { return e.Name == d.Name })
		}) {
			v.Others = append(v.Others, r.ofAllAsked(d))
		}
	}
	actions, counts := splitLedger(r.Ledger)
	v.Actions, v.Counters = actions, append(countCounters("run", counts), metricCounters("run", r.Metrics)...)
	v.Facts = facts(r)
}

// facts lists what identifies the run and where it ran.
func facts(r *Record) []fact {
	target := strings.TrimSpace(r.Build.Go + " " + r.Build.Target)
	if r.Build.Race {
		target += ", race detector"
	}
	if !r.Build.Cgo {
		target += ", without cgo (no WebGPU, no ONNX Runtime)"
	}
	commit := r.Build.Commit
	if r.Build.Dirty {
		commit += " with uncommitted changes"
	}
	device := r.Device.Name
	for _, s := range []string{r.Device.Adapter, r.Device.Driver, r.Device.Test, r.Device.Note} {
		if s != "" {
			device += " · " + s
		}
	}
	out := []fact{{"Digest", r.Digest}, {"Commit", commit}, {"Built with", target}, {"Device", device}, {"Plan", r.Plan.Name + " · " + r.Plan.SHA256}}
	for _, d := range r.Data {
		out = append(out, fact{"Data", d.Name + " · " + d.SHA256})
	}
	out = append(out, fact{"Started", r.Started})
	cost := fmt.Sprintf("%s of wall time on %d cores", Span(r.Cost.Wall), r.Cost.Workers)
	if r.Cost.CPU > 0 {
		cost += fmt.Sprintf(", %s of CPU", Span(r.Cost.CPU))
	}
	if r.Cost.Peak > 0 {
		cost += fmt.Sprintf(", at most %s of memory", Bytes(r.Cost.Peak))
	}
	out = append(out, fact{"Cost", cost})
	return slices.DeleteFunc(out, func(f fact) bool { return strings.Trim(f.Value, " ·") == "" })
}

// Rate formats the speed of the run.
func (v *runView) Rate() string {
	wall := seconds(v.Cost.Wall)
	if wall <= 0 {
		return ""
	}
	return fmt.Sprintf("%s× real time, %s events/s", Figure(seconds(v.Virtual)/wall), Figure(float64(v.Events)/wall))
}
