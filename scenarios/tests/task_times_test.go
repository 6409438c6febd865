package tests_test

import (
	"fmt"
	"math"
	"os"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

const timedTasks = `
nodes: 4
duration: 12s
network: {kind: fixed, latency: 100ms}
groups:
  - {name: asker, count: 1, role: owner, device: %s}
  - {name: workers, role: member, device: %s}
work: [%s]
`

// A hidden tab takes a second to start a job, like the profile slow.yaml, and xeon microseconds.
func TestTimeToSettleIsSplit(t *testing.T) {
	t.Chdir(t.TempDir())
	for file, kernel := range map[string]string{"slow.yaml": "prefixsum.u32", "other-kernel.yaml": "bfs.u32"} {
		if err := os.WriteFile(file, []byte("lgos-sim-device: 1\ntimes: [{kernel: "+kernel+", work: 1000, time: 1s}]"), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	const private = "{kind: tasks, requesters: [asker], workers: [workers], tasks: 2, kernels: [prefixsum.u32]}"
	const public = "{kind: compute, givers: [asker], lenders: [workers], tasks: 2, kernels: [prefixsum.u32]}"
	for _, c := range []struct {
		asker, workers, work, verdict string
		computing                     float64
	}{
		{"xeon", "slow.yaml", private, "computing locally would have been faster for 2 of 2", 1},
		{"slow.yaml", "xeon", private, "sharing was faster for 2 of 2", 0},
		{"xeon", "slow.yaml", public, "computing locally would have been faster for 2 of 2", 1},
		{"hidden", "xeon", private, "no verdict", 0},
		{"xeon", "hidden", private, "no verdict", 1},
		{"other-kernel.yaml", "xeon", private, "no verdict", 0},
		{`""`, "xeon", public, "no verdict", 0},
	} {
		s, err := scenarios.Parse("timed.yaml", fmt.Appendf(nil, timedTasks, c.asker, c.workers, c.work))
		if err != nil {
			t.Fatal(err)
		}
		o, err := scenarios.Run(s, scenarios.Settings{Seed: 1})
		if err != nil {
			t.Fatal(err)
		}
		times := o.Record.TaskTimes()
		if len(times) != 5 {
			t.Fatalf("%v: %d distributions, want the whole and four parts", c, len(times))
		}
		whole, waiting, transfer, computing, verification := times[0].Mean, times[1].Mean, times[2].Mean, times[3].Mean, times[4].Mean
		if math.Abs(waiting+transfer+computing+verification-whole) > 1e-6 || math.Abs(computing-c.computing) > 0.001 || transfer < 0.2 || transfer > 0.5 {
			t.Errorf("%v: %v s are %v waiting, %v transfer, %v computing and %v verification", c, whole, waiting, transfer, computing, verification)
		}
		if got := o.Record.LocalComparison(); !strings.Contains(got, c.verdict) {
			t.Errorf("%v: %s", c, got)
		}
	}
}

// Under a quorum of 2, two workers get the input, compute it and send the output.
func TestATaskCostsItsBytesAndItsExecutions(t *testing.T) {
	const input, output, work = 4 * (100*200 + 200*300), 4 * 100 * 300, 100 * 200 * 300
	const execution = 0.002 + work*2e-9 // on a desktop
	s, err := scenarios.Parse("cost.yaml", fmt.Appendf(nil, timedTasks, `""`, "desktop",
		"{kind: tasks, requesters: [asker], workers: [workers], tasks: 3, shape: 100x200x300}"))
	if err != nil {
		t.Fatal(err)
	}
	o, err := scenarios.Run(s, scenarios.Settings{Seed: 1, Device: "cpu"})
	if err != nil {
		t.Fatal(err)
	}
	cost, ok := o.Record.TaskCost()
	if least := 2.0 * (input + output); !ok || cost.Bytes < least || cost.Bytes > 1.03*least || math.Abs(cost.WorkerSeconds-2*execution) > 1e-9 {
		t.Errorf("want a little over %v bytes, and %v worker-seconds; got %+v", least, 2*execution, cost)
	}
}
