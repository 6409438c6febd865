package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Difference compares a run with the same run without a fault.
type Difference struct {
	Fault    string
	Windows  int
	First    []Parting // the first hosts whose histories diverge, by time
	Parted   int       // number of hosts whose histories diverge
	Hosts    int
	Verdicts []string // the checkers whose outcome changes
	Counts   []string
}

// Parting is the first event at which a host's two histories differ.
type Parting struct {
	Host sim.HostID
	At   time.Duration
	What string
}

// faultsWithout returns the plan's fault windows without all those of a kind (KIND), or without the n-th (KIND#N).
func (x *explainer) faultsWithout(fault string) (left []sim.Window, err error) {
	kind, nth, one := strings.Cut(fault, "#")
	n := 0
	if one {
		if n, err = strconv.Atoi(nth); err != nil || n < 1 {
			return nil, fmt.Errorf("--without %s: write KIND, or KIND#N for the N-th fault of that kind", fault)
		}
	}
	var kinds []string
	seen := 0
	for _, w := range x.plan.Plan.Faults {
		if !slices.Contains(kinds, w.Kind) {
			kinds = append(kinds, w.Kind)
		}
		if w.Kind == kind {
			if seen++; !one || seen == n {
				continue
			}
		}
		left = append(left, w)
	}
	if len(left) == len(x.plan.Plan.Faults) {
		if len(kinds) == 0 {
			return nil, fmt.Errorf("--without %s: the plan has no faults", fault)
		}
		return nil, fmt.Errorf("--without %s: the plan has no such fault; it has %s", fault, strings.Join(kinds, ", "))
	}
	return left, nil
}

// without reruns the plan with and without a fault, and compares the runs.
func (x *explainer) without(fault string) (*Difference, error) {
	left, err := x.faultsWithout(fault)
	if err != nil {
		return nil, err
	}
	x.opts.Say("running again without " + fault)
	hosts := x.view.Hosts()
	a, b := newTrace(&subject{}), newTrace(&subject{})
	with, err := x.rerun(a, nil, nil)
	if err != nil {
		return nil, err
	}
	y := *x
	plan := *x.plan
	plan.Plan.Faults = left
	y.plan = &plan
	y.rec = &with.Record
	other, err := y.rerun(b, nil, nil)
	if err != nil {
		return nil, err
	}
	d := &Difference{Fault: fault, Windows: len(x.plan.Plan.Faults) - len(left), Hosts: hosts}
	first := firstDivergences(a, b, hosts)
	d.Parted = len(first)
	d.First = first[:min(5, len(first))]
	for i := range with.Record.Verdicts {
		u := &with.Record.Verdicts[i]
		v, ok := other.Record.Verdict(u.Checker)
		if !ok || u.Outcome == v.Outcome && u.Why == v.Why {
			continue
		}
		if u.Outcome != v.Outcome {
			d.Verdicts = append(d.Verdicts, fmt.Sprintf("%s: %s with the fault, %s without", u.Checker, u.Outcome, v.Outcome))
		}
	}
	for _, c := range []struct {
		name string
		a, b uint64
	}{{"events", with.Record.Events, other.Record.Events}, {"deliveries", with.Result.Deliveries, other.Result.Deliveries},
		{"requests", uint64(with.Result.Ledger.Requests), uint64(other.Result.Ledger.Requests)},
		{"packets lost", lost(with.Result.Ledger), lost(other.Result.Ledger)}, {"boots", uint64(with.Result.Ledger.Boots), uint64(other.Result.Ledger.Boots)}} {
		if c.a != c.b {
			d.Counts = append(d.Counts, fmt.Sprintf("%s %s with, %s without", c.name, results.Integer(c.a), results.Integer(c.b)))
		}
	}
	return d, nil
}

func lost(l *sim.Ledger) (n uint64) {
	total := l.Total()
	for _, t := range total.Lost {
		n += uint64(t.Packets)
	}
	return n
}

// firstDivergences returns the first step of each host that differs between two traces, by time.
func firstDivergences(a, b *trace, hosts int) (out []Parting) {
	byHost := func(t *trace) [][]int32 {
		list := make([][]int32, hosts+1)
		for i := range t.steps {
			list[t.steps[i].host] = append(list[t.steps[i].host], int32(i))
		}
		return list
	}
	as, bs := byHost(a), byHost(b)
	for h := 1; h <= hosts; h++ {
		u, v := as[h], bs[h]
		i := 0
		for i < len(u) && i < len(v) && a.steps[u[i]].same(&b.steps[v[i]]) {
			i++
		}
		switch {
		case i == len(u) && i == len(v):
		case i < len(u) && i < len(v) && a.steps[u[i]].coincides(&b.steps[v[i]]):
			out = append(out, Parting{sim.HostID(h), a.timeOf(u[i]), "sees " + a.describeStep(u[i]) + " in both runs, with different contents"})
		case i < len(u) && (i == len(v) || a.steps[u[i]].at <= b.steps[v[i]].at):
			out = append(out, Parting{sim.HostID(h), time.Duration(a.steps[u[i]].at), "sees " + a.describeStep(u[i]) + " only with the fault"})
		default:
			out = append(out, Parting{sim.HostID(h), time.Duration(b.steps[v[i]].at), "sees " + b.describeStep(v[i]) + " only without the fault"})
		}
	}
	slices.SortStableFunc(out, func(p, q Parting) int { return cmp.Compare(p.At, q.At) })
	return out
}

// same reports whether a host cannot tell two inputs apart. It does not see the sender's counter of events, which every
// lost packet shifts.
func (p *stepRecord) same(q *stepRecord) bool { return p.coincides(q) && p.content == q.content }

// coincides reports whether two inputs have the same time, kind and sender.
func (p *stepRecord) coincides(q *stepRecord) bool {
	return p.at == q.at && p.src>>32 == q.src>>32 && p.kind == q.kind
}

func (t *trace) describeStep(i int32) string {
	p := &t.steps[i]
	text := p.inputName()
	if p.from >= 0 {
		text += fmt.Sprintf(" from host %d", t.steps[p.from].host)
	}
	return text
}

// Lines formats the difference for people.
func (d *Difference) Lines() (out []string) {
	out = append(out, fmt.Sprintf("%s (%s removed): %d of %d hosts have a different history", d.Fault, plural.Count(d.Windows, "window"), d.Parted, d.Hosts))
	for _, p := range d.First {
		out = append(out, fmt.Sprintf("host %d diverges at %s: it then %s", p.Host, clock(p.At), p.What))
	}
	if len(d.Verdicts) == 0 {
		out = append(out, "no checker changes its outcome")
	}
	out = append(out, d.Verdicts...)
	if len(d.Counts) > 0 {
		out = append(out, strings.Join(d.Counts, "; "))
	}
	return out
}
