package bench

import (
	"bytes"
	"math"
	"strings"
	"testing"
)

// The expected values are the probabilities that most of 2m-1 independent draws are Byzantine.
func TestOutvoted(t *testing.T) {
	for _, c := range []struct {
		m       int
		f, want float64
	}{{1, 0.2, 0.2}, {2, 0.1, 0.028}, {3, 0.2, 0.05792}, {5, 0.5, 0.5}} {
		if got := outvoted(c.m, c.f); math.Abs(got-c.want) > 1e-12 {
			t.Errorf("quorum %d at %v: %v, want %v", c.m, c.f, got, c.want)
		}
	}
}

func TestProportion(t *testing.T) {
	if p := newProportion(0, 100); p.Low != 0 || math.Abs(p.High-(1-math.Pow(0.025, 0.01))) > 1e-9 {
		t.Errorf("0 of 100: %+v", p)
	}
	if got := newProportion(5, 10).String(); got != "50 (19-81)" {
		t.Errorf("5 of 10: %s", got)
	}
}

// A clique gets past a quorum about as often as the formula says, and adaptive replication undoes what it got past.
func TestTasks(t *testing.T) {
	table, err := Tasks(TasksOptions{Strategies: []string{"quorum-2", "adaptive"}, Byzantine: []float64{0.3}, Cheat: []float64{1}, Workers: 20, Tasks: 300, Repeat: 1, Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	quorum, adaptive := table.Rows[0], table.Rows[1]
	// The formula draws with replacement, and nodes without: of the 1,140 triples of 20 workers, 230 have two of the 6 cheaters.
	const exact = 230.0 / 1140
	if *quorum.Formula != outvoted(2, 0.3) {
		t.Errorf("quorum: the formula gives %v", *quorum.Formula)
	}
	if p := quorum.Standing; p.Low == 0 || exact < p.Low || exact > p.High || quorum.Redundancy < 2 {
		t.Errorf("quorum: %v %% stand at a redundancy of %v, want about %v", p, quorum.Redundancy, exact)
	}
	if adaptive.Standing.Value != 0 || adaptive.Runs[0].Convicted != 6 {
		t.Errorf("adaptive: %+v", adaptive.Runs)
	}
	for line := range strings.Lines(table.String()) {
		if len(line) > 101 {
			t.Errorf("a line is over 100 columns: %s", line)
		}
	}
	if svg, err := table.Plot("svg"); err != nil || !bytes.Contains(svg, []byte(">quorum-2, ")) {
		t.Errorf("the plot has no legend: %v", err)
	}
}

func TestOnlyABoundIsCalledOne(t *testing.T) {
	for strategy, want := range map[string]struct{ table, page string }{
		"validator":  {"~ 11", "guide 11 %"},
		"adaptive":   {"~ marks a guide", "which another strategy may exceed"},
		"spot-check": {"is above its bound", "above its bound of 11 %"},
	} {
		c := TasksCase{Strategy: strategy, Byzantine: 0.3, Cheat: 1, Workers: 20, Tasks: 150}
		table := TasksTable{Rows: []TasksRow{newTasksRow(c, []TasksRun{{Settled: 150, Standing: 28}}, strategyNamed(strategy).formula(c))}}
		page, err := table.Plot("html")
		if err != nil || !bytes.Contains(page, []byte(want.page)) || bytes.Contains(page, []byte("bound &lt;")) {
			t.Errorf("%s: want a page that says %q, and promises no bound; error: %v", strategy, want.page, err)
		}
		if text := table.String(); !strings.Contains(text, want.table) {
			t.Errorf("%s: want %q in\n%s", strategy, want.table, text)
		}
	}
}
