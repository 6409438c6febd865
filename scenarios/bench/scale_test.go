package bench

import (
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func (t *ScaleTable) fitOf(metric string) ScaleFit {
	return t.Fits[slices.IndexFunc(t.Fits, func(f ScaleFit) bool { return f.Metric == metric })]
}

// The run that checks the curves has no part in them, so a break in the trend shows as an error.
func TestScaleFitsLeaveOutTheCheck(t *testing.T) {
	table := ScaleTable{Check: 10_000, Target: 1_000_000}
	for _, n := range []float64{10, 100, 1000} {
		table.Runs = append(table.Runs, ScaleRun{Nodes: int(n), Delay: 1 + 2*math.Log10(n), Durable: 1, Rights: 536 + 5*n, Heads: 3})
	}
	table.Runs = append(table.Runs, ScaleRun{Nodes: 10_000, Delay: 18, Durable: 1})
	table.Runs[0].SlowDelay = 1 // residuals of 1/6, -1/3 and 1/6
	table.fit()
	delay, rights := table.fitOf("delay p50"), table.fitOf("rights")
	for name, c := range map[string][2]float64{
		"predicted": {delay.Predicted, 9}, "measured": {delay.Measured, 18}, "at the target": {delay.AtTarget, 13}, "margin": {delay.Margin, 0},
		"a noisy margin":    {table.fitOf("delay p99").Margin, 12.7062 * math.Sqrt((1.0/3+16.0/2)/6)},
		"a limit":           {rights.Reached, 13_000},
		"a limit never met": {table.fitOf("frontier").Reached, 0},
	} {
		if math.Abs(c[0]-c[1]) > 1e-3 {
			t.Errorf("%s: want %g, got %g", name, c[1], c[0])
		}
	}
	if !strings.Contains(table.String(), "-50 %") {
		t.Errorf("the error of the delay is missing:\n%s", table)
	}
}

func TestFrontierOfAHost(t *testing.T) {
	var h scaleHost
	for _, o := range []op.Operation{
		{ID: op.ID{1}}, {ID: op.ID{2}}, {ID: op.ID{3}},
		{ID: op.ID{4}, Header: op.Header{Prev: op.ID{1}, Deps: []op.ID{{2}}}},
	} {
		h.apply(&o)
	}
	if h.mostHeads != 3 || !slices.Equal(h.heads, []op.ID{{3}, {4}}) {
		t.Errorf("at most %d heads, and now %v", h.mostHeads, h.heads)
	}
}

func TestScaleMeasuresRealRuns(t *testing.T) {
	table, err := Scale(ScaleOptions{Nodes: []int{30, 40, 50}, Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range table.Runs {
		if r.Missing != 0 {
			t.Errorf("%d nodes: %d deliveries are missing", r.Nodes, r.Missing)
		}
		if commit := r.Delay - r.AfterSaving.Delay; commit < 0.008 || commit > 0.02 {
			t.Errorf("%d nodes: want the author's commit of 8 ms in the delay, got %v", r.Nodes, commit)
		}
		for _, m := range scaleMetrics(r) {
			if !(m.of(r) > 0) && m.Metric != "beacon links" { // so few members may all keep their links
				t.Errorf("%d nodes: %s is %g", r.Nodes, m.Metric, m.of(r))
			}
		}
	}
	perMember := table.fitOf("rights").B / scaleMemberShare
	if perMember < 33 || perMember > 40 { // a key, a role and their heads in CBOR
		t.Errorf("a member takes %g bytes of the genesis", perMember)
	}
	file, err := table.JSON()
	if err == nil {
		_, err = Measures("scale", file)
	}
	if err != nil {
		t.Error(err)
	}
	for _, o := range []ScaleOptions{{Nodes: []int{30, 40, 40}}, {Nodes: []int{2, 40, 50}}, {Check: 3000}, {Check: 20_000}, {Target: 100}} {
		_, err := Scale(o)
		if err == nil {
			t.Errorf("%+v was accepted", o)
		}
	}
}

// Of two requests, one is saved after 2 s, and the other never.
func TestScaleCountsFromTheRequest(t *testing.T) {
	s, id := newScaleObserver(3), op.ID{1}
	s.genesis = 1
	s.add(writeRequest{id: 1, asked: scaleBegin})
	s.add(writeRequest{id: 2, asked: scaleBegin})
	s.writes[id] = &scaleWrite{op: &op.Operation{ID: id}, host: 1, asked: s.asked[1]}
	note := func(h sim.HostID, after time.Duration, kind step.NoteKind) {
		s.Observe(&sim.Event{Kind: sim.OnNote, Host: h, Key: sim.Key{At: scaleBegin + after}, Effect: &step.Note{Kind: kind, Op: id}})
	}
	note(1, 2*time.Second, step.NoteSaved)
	note(2, 3*time.Second, step.NoteApplied)
	note(3, 3*time.Second, step.NoteApplied)
	note(1, 4*time.Second, step.NoteDurable)
	r, err := s.result()
	hasRightDelays := r.Delay == 3 && r.Durable == 4 && r.AfterSaving == ScaleDelays{1, 1, 2}
	if err != nil || !hasRightDelays || r.Missing != 2 || r.Unsent != 1 {
		t.Errorf("%+v: %v", r, err)
	}
	if text := (ScaleTable{Runs: []ScaleRun{r}}).String(); !strings.Contains(text, "the offered load was not reached at 3 hosts") {
		t.Errorf("no warning in\n%s", text)
	}
}
