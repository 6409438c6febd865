package bench

import (
	"bytes"
	"math"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/gpu"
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
	var table TasksTable
	for _, c := range []struct {
		strategy string
		runs     int
	}{{"quorum-2", 3}, {"adaptive", 1}} {
		part, err := Tasks(TasksOptions{Strategies: []string{c.strategy}, Byzantine: []float64{0.3}, Cheat: []float64{1}, Workers: 20, Tasks: 300, Repeat: c.runs, Seed: 1})
		if err != nil {
			t.Fatal(err)
		}
		table.Rows = append(table.Rows, part.Rows...)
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
		s, _ := c.strategy()
		table := TasksTable{Rows: []TasksRow{newTasksRow(c, []TasksRun{{Settled: 150, Standing: 28}}, s.formula(c))}}
		page, err := table.Plot("html")
		if err != nil || !bytes.Contains(page, []byte(want.page)) || bytes.Contains(page, []byte("bound &lt;")) {
			t.Errorf("%s: want a page that says %q, and promises no bound; error: %v", strategy, want.page, err)
		}
		if text := table.String(); !strings.Contains(text, want.table) {
			t.Errorf("%s: want %q in\n%s", strategy, want.table, text)
		}
	}
}

// Among honest workers a task runs as often as its quorum says, and once more if a validator audits it.
func TestAnyQuorumAndAuditRate(t *testing.T) {
	o := TasksOptions{Strategies: []string{"quorum-5", "validator"}, Byzantine: []float64{0}, Cheat: []float64{1}, Audit: 1, Workers: 6, Tasks: 12, Repeat: 1, Seed: 1}
	table, err := Tasks(o)
	if err != nil {
		t.Fatal(err)
	}
	quorum, validator := table.Rows[0], table.Rows[1]
	if quorum.Redundancy != 5 || validator.Redundancy != 2 || !strings.Contains(table.String(), "Audits check 100 % of the results") {
		t.Errorf("want redundancies of 5 and 2, and the audit rate:\n%s", table)
	}
	if quorum.Audit != 0 || !strings.Contains(table.measures()[len(table.measures())-1].Name, "/1 audit/") {
		t.Errorf("want the audit rate only in the validator's rows, got %+v", table.measures())
	}
}

func TestTasksMistakes(t *testing.T) {
	for want, o := range map[string]TasksOptions{
		"--strategy quorum-0:":  {Strategies: []string{"quorum-0"}},
		"--strategy quorum-17:": {Strategies: []string{"quorum-17"}},
		"are at least 9":        {Strategies: []string{"quorum-9"}, Workers: 10, Byzantine: []float64{0.2}},
		"--audit 0.0001:":       {Audit: 0.0001},
		"--audit 1.5:":          {Audit: 1.5},
	} {
		if _, err := o.cases(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("want an error with %q, got %v", want, err)
		}
	}
}

func TestFreivaldsWithstandsHalfOfTheWorkers(t *testing.T) {
	o := TasksOptions{
		Strategies: []string{"freivalds", "quorum-2"}, Byzantine: []float64{0.5}, Kernel: gpu.MatMulInt8, Shape: "4x8x8",
		Workers: 20, Tasks: 2000, Repeat: 1, Seed: 1,
	}
	if testing.Short() {
		o.Tasks = 100
	}
	table, err := Tasks(o)
	if err != nil {
		t.Fatal(err)
	}
	tested, quorum := table.Rows[0].Runs[0], table.Rows[1].Runs[0]
	if tested.Settled != float64(o.Tasks) || tested.Accepted != 0 || tested.Convicted != 10 || quorum.Accepted < quorum.Settled/4 {
		t.Errorf("want every task right and 10 convictions, where a quorum fails; got %+v and %+v", tested, quorum)
	}
}
