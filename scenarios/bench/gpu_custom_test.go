package bench

import (
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// reversal returns extensions with a kernel that reverses n floats.
func reversal(change func(*gpu.Custom)) scenarios.Extensions {
	k := gpu.Custom{
		Name: "reverse", Fields: 1, WGSL: "// not compiled here", Compare: gpu.Tolerance(1e-5),
		Sizes: func(h []uint32) (gpu.Sizes, error) { return gpu.Sizes{Data: 4 * int(h[0]), Output: 4 * int(h[0])}, nil },
		Reference: func(_ []uint32, data []byte) []byte {
			x := gpu.DecodeFloats(data)
			slices.Reverse(x)
			return gpu.EncodeFloats(x)
		},
		Random: func(r *rand.Rand, size int) ([]uint32, []byte) {
			return []uint32{uint32(size)}, appendFloats(nil, size, r)
		},
	}
	change(&k)
	return scenarios.Extensions{Kernels: []gpu.Custom{k}}
}

func timeReversal(x scenarios.Extensions) (GPUTable, error) {
	return GPU(GPUOptions{Extensions: x, Kernels: []string{"reverse"}, Devices: []string{device.CPU}, Sizes: []int{8, 64}, Least: time.Nanosecond})
}

func TestACustomKernelFromItsProfileToItsPlan(t *testing.T) {
	x := reversal(func(*gpu.Custom) {})
	table, err := timeReversal(x)
	if err != nil || len(table.Rows) != 2 {
		t.Fatalf("want two rows (error: %v):\n%s", err, table)
	}
	profile, err := table.Profile(device.CPU)
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "mine.yaml")
	if err := os.WriteFile(file, profile, 0o644); err != nil {
		t.Fatal(err)
	}
	s, err := scenarios.ParseWith("reverse.yaml", []byte(`
duration: 12s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: measured, count: 2, role: member, device: '`+file+`'}
  - {name: cheater, count: 1, role: member, device: laptop, liar: {kind: cheater}}
work:
  - {kind: tasks, requesters: [ann], workers: [measured, cheater], tasks: 8, kernels: [reverse]}
  - {kind: compute, givers: [ann], lenders: [measured], tasks: 2, kernels: [reverse]}
steps:
  - {at: 5s, by: ann, do: run_task, with: {name: reverse, input: "02000000"}, as: short, reply: invalid}
assert:
  - {at: 6s, step: short, field: why, contains: "reverse: 0 bytes follow the header"}
  - {metric: tasks settled, equals: 10}
  - {metric: wrong results returned, above: 0}
  - {metric: wrong results accepted, equals: 0}
`), x)
	if err != nil {
		t.Fatal(err)
	}
	o, err := scenarios.Run(s, scenarios.Settings{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	if ok, why := scenarios.Expected(o); !ok || len(o.Record.Warnings) > 0 {
		t.Fatalf("%s; warnings: %q", why, o.Record.Warnings)
	}
	if _, err := scenarios.ReadPlan("plan.yaml", o.Plan); err == nil || !strings.Contains(err.Error(), "lacks: compute kernel reverse") {
		t.Errorf("without the kernel: %v", err)
	}
	plan, err := scenarios.ReadPlanWith("plan.yaml", o.Plan, x)
	if err != nil {
		t.Fatal(err)
	}
	if again, err := plan.Run(scenarios.Settings{}); err != nil || again.Record.Digest != o.Record.Digest {
		t.Errorf("the replay differs (error: %v)", err)
	}
}

func TestAFaultyCustomKernelIsAnErrorOfRunsAndBenchmarks(t *testing.T) {
	const scenario = `
duration: 12s
groups: [{name: ann, count: 1, role: owner}, {name: workers, count: 2, role: member, device: laptop}]
work: [{kind: tasks, tasks: 1, kernels: [reverse]}]`
	for want, change := range map[string]func(*gpu.Custom){
		`Extensions.Kernels[0]: the name "graph.query" is taken`: func(c *gpu.Custom) { c.Name = "graph.query" },
		`Extensions.Kernels[0]: the name "agent.step" is taken`:  func(c *gpu.Custom) { c.Name = "agent.step" },
		`Extensions.Kernels[0]: set WGSL`:                        func(c *gpu.Custom) { c.WGSL = "" },
		`compute kernel reverse: Reference panicked`:             func(c *gpu.Custom) { c.Reference = func([]uint32, []byte) []byte { panic("no") } },
		`compute kernel reverse: Random panicked`:                func(c *gpu.Custom) { c.Random = func(*rand.Rand, int) ([]uint32, []byte) { panic("no") } },
	} {
		s, runErr := scenarios.ParseWith("reverse.yaml", []byte(scenario), reversal(change))
		if runErr == nil {
			_, runErr = scenarios.Run(s, scenarios.Settings{Seed: 1})
		}
		_, benchErr := timeReversal(reversal(change))
		for _, err := range []error{runErr, benchErr} {
			if err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("want %q, got %v", want, err)
			}
		}
	}
}
