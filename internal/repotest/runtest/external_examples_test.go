package runtest

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/measure/systems"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

const examples = "../../../scenarios/examples/external"

func example(t testing.TB, name string) scenarios.Scenario {
	t.Helper()
	s, err := scenarios.Load(filepath.Join(examples, name+".yaml"))
	if err != nil {
		t.Fatal(err)
	}
	for _, arg := range s.Groups[0].Command[min(1, len(s.Groups[0].Command)):] {
		_, err := os.ReadFile(filepath.Join(examples, arg)) // so that Go's test cache depends on it
		if err != nil {
			t.Fatalf("run scripts/external.sh, which builds the examples: %v", err)
		}
	}
	return s
}

// TestExamplesRepeat runs each example on both engines, which step the hosts of one process in different orders.
func TestExamplesRepeat(t *testing.T) {
	for _, name := range slow.Cases(t, 2, []string{"python", "gun", "yjs", "gun-clock", "gun-sea"}) {
		s := example(t, name)
		failed := 0
		for _, seed := range slow.Cases(t, 10, []uint64{1, 2, 3, 4, 5, 6, 7, 8, 9, 10}) {
			if testing.Short() {
				s.Nodes = 3
			}
			a := &run(t, s, scenarios.Settings{Seed: seed}).Record
			b := &run(t, s, scenarios.Settings{Seed: seed, Workers: 2}).Record
			if a.Digest != b.Digest || a.Broke != "" {
				t.Errorf("%s@%d: digests %s and %s; %s", name, seed, a.Digest, b.Digest, a.Why)
			}
			if a.Outcome != results.Pass {
				failed++
				t.Logf("%s@%d: %s", name, seed, a.Why)
			}
		}
		meantToFail := name == "python" || name == "gun-clock"
		if failed > 0 && !meantToFail || failed == 0 && meantToFail && !testing.Short() {
			t.Errorf("%s: %d runs did not pass", name, failed)
		}
	}
}

func TestAClockJumpCostsGUNAWrite(t *testing.T) {
	slow.Skip(t)
	defer scenarios.AllowExec()()
	plan, err := scenarios.NewPlan(example(t, "gun-clock"), scenarios.Settings{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	shrunk, err := search.Shrink(plan, search.Shrinking{})
	if err != nil {
		t.Fatal(err)
	}
	p := shrunk.Plan
	if p.Settings.Hosts.IsZero() || p.Settings.Hosts.Len() > 3 || len(p.Plan.Faults) != 1 || p.Plan.Faults[0].Kind != "clock-jump" {
		t.Errorf("shrunk to the hosts %v and the faults %v: %s", p.Settings.Hosts, p.Plan.Faults, shrunk.Why)
	}
}

func TestComparison(t *testing.T) {
	defer scenarios.AllowExec()()
	base := parse(t, "nodes: 3\nduration: 8s\nwork: [{kind: history, type: set, poll: 500ms}]\nfaults: [{kind: offline, begin: 4s, end: 6s}]")
	lagging := faulty(t, "lags", "set")
	lagging.Name = "lagging"
	c, err := systems.Compare(base, []scenarios.Scenario{example(t, "yjs"), lagging}, []uint64{1}, scenarios.Settings{}, 1, func(string) {})
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range c.Systems {
		same := func(a, b results.Fault) bool { return a.Begin == b.Begin && slices.Equal(a.Args, b.Args) }
		if !slices.EqualFunc(s.Runs[0].Faults, c.Systems[0].Runs[0].Faults, same) {
			t.Errorf("%s had other faults than LGOS", s.Name)
		}
	}
	var out strings.Builder
	err = c.Print(&out)
	text := strings.Join(strings.Fields(out.String()), " ")
	for _, want := range []string{"LGOS yjs lagging convergence kept kept kept", "read-your-writes kept kept violated in 1", "yjs does not promise linearizability."} {
		if err != nil || !strings.Contains(text, want) {
			t.Errorf("%v; want %q in\n%s", err, want, &out)
		}
	}
}

func TestAComparisonLeavesOutTheProbesBytes(t *testing.T) {
	defer scenarios.AllowExec()()
	base := parse(t, "nodes: 3\nduration: 8s\nwork: [{kind: history, type: register, operations: 6, reads: 0.001}]")
	c, err := systems.Compare(base, []scenarios.Scenario{faulty(t, "announces", "register")}, []uint64{1}, scenarios.Settings{}, 1, func(string) {})
	if err != nil {
		t.Fatal(err)
	}
	if got := c.Systems[1].Sent[0]; got != 6*2 {
		t.Errorf("got %v bytes, want one for each of 6 writes and 2 peers", got)
	}
}

// BenchmarkSteps measures the steps per second of a Node.js node that only sets a timer, under the adapter.
func BenchmarkSteps(b *testing.B) {
	s := example(b, "yjs")
	node := filepath.Join(b.TempDir(), "ticks.cjs")
	err := os.WriteFile(node, []byte(`exports.start = () => { setInterval(() => {}, 2); return () => ({status: "denied", why: ""}); };`), 0o600)
	if err != nil {
		b.Fatal(err)
	}
	s.Groups[0].Command[2], s.Faults = node, nil
	steps := uint64(0)
	for b.Loop() {
		steps += run(b, s, scenarios.Settings{}).Record.Events
	}
	b.ReportMetric(float64(steps)/b.Elapsed().Seconds(), "steps/s")
}
