package runtest

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/models"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

const workersWithProfile = `
nodes: 6
duration: 12s
network: {kind: fixed, latency: 1ms}
groups:
  - {name: requesters, count: 1, role: owner}
  - {name: workers, role: member, device: profiles/gpu.yaml}
work:
  - {kind: tasks, workers: [workers], requesters: [requesters], tasks: 1, kernels: [prefixsum.u32], size: 150, devices: [gpu.yaml]}
`

// writeProfile writes a scenario whose workers take the given times for 100 and 200 numbers, and returns its file.
func writeProfile(t *testing.T, kernel, small, large string) string {
	folder := t.TempDir()
	profile := fmt.Sprintf("lgos-sim-device: 1\ntimes:\n- {kernel: %s, work: 100, time: %s}\n- {kernel: %[1]s, work: 200, time: %[3]s}\n", kernel, small, large)
	for name, text := range map[string]string{"s.yaml": workersWithProfile, "profiles/gpu.yaml": profile} {
		file := filepath.Join(folder, name)
		err := os.MkdirAll(filepath.Dir(file), 0o755)
		if err == nil {
			err = os.WriteFile(file, []byte(text), 0o644)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return filepath.Join(folder, "s.yaml")
}

func runWithProfile(t *testing.T, file string, set map[string]string) (out *scenarios.Outcome, settled float64) {
	s, err := scenarios.Load(file)
	if err != nil {
		t.Fatal(err)
	}
	out, err = scenarios.Run(s, scenarios.Settings{Seed: 1, Set: set})
	if err != nil {
		t.Fatal(err)
	}
	d, _ := out.Record.Distribution("time to settle")
	if out.Record.Outcome != "pass" || d.Count != 1 {
		t.Fatalf("%s, with %d tasks settled: %s", out.Record.Outcome, d.Count, out.Record.Why)
	}
	return out, d.Mean
}

func TestAProfileSetsTheTimeOfJobsAndStaysInThePlan(t *testing.T) {
	file := writeProfile(t, "prefixsum.u32", "1s", "3s")
	out, settled := runWithProfile(t, file, nil)
	if settled < 2 || settled > 2.2 || len(out.Record.Warnings) > 0 {
		t.Errorf("a job of 2 s settled in %g s, with the warnings %q", settled, out.Record.Warnings)
	}

	other := filepath.Join(filepath.Dir(writeProfile(t, "prefixsum.u32", "400ms", "600ms")), "profiles", "gpu.yaml")
	overridden, settled := runWithProfile(t, file, map[string]string{"device": other})
	if settled < 0.5 || settled > 0.7 {
		t.Errorf("a job of 0.5 s settled in %g s", settled)
	}

	for _, folder := range []string{filepath.Dir(file), filepath.Dir(other)} {
		err := os.RemoveAll(folder)
		if err != nil {
			t.Fatal(err)
		}
	}
	for _, out := range []*scenarios.Outcome{out, overridden} {
		plan, err := scenarios.ReadPlan("plan.yaml", out.Plan)
		if err != nil {
			t.Fatal(err)
		}
		again, err := plan.Run(scenarios.Settings{})
		if err != nil || again.Record.Digest != out.Record.Digest {
			t.Fatalf("without the file, the plan gives another run (error: %v)", err)
		}
	}
}

func TestAProfileSetsTheTimeOfAModel(t *testing.T) {
	if why := models.RuledOut(); why != "" {
		t.Skip(why)
	}
	file := writeProfile(t, "prefixsum.u32", "1s", "3s")
	for name, text := range map[string]string{
		file: strings.NewReplacer("prefixsum.u32", "text.embed", "size: 150", "size: 1").Replace(workersWithProfile),
		filepath.Join(filepath.Dir(file), "profiles", "gpu.yaml"): "lgos-sim-device: 1\ntimes: [{kernel: text.embed, work: 200000000, time: 3s}]",
	} {
		if err := os.WriteFile(name, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	// Fetching the model takes under a second, and so would the job on a built-in device.
	if out, settled := runWithProfile(t, file, nil); settled < 3 || settled > 4 || len(out.Record.Warnings) > 0 {
		t.Errorf("a job of 3 s settled in %g s, with the warnings %q", settled, out.Record.Warnings)
	}
}

func TestARunWarnsOfJobsThatItsProfileLacks(t *testing.T) {
	out, _ := runWithProfile(t, writeProfile(t, "bfs.u32", "1s", "3s"), nil)
	if !slices.ContainsFunc(out.Record.Warnings, func(w string) bool { return strings.Contains(w, "no times for prefixsum.u32") }) {
		t.Errorf("warnings: %q", out.Record.Warnings)
	}
	s, err := scenarios.Load(writeProfile(t, "bfs.u32", "soon", "3s"))
	if err == nil {
		_, err = scenarios.Run(s, scenarios.Settings{Seed: 1})
	}
	if err == nil || !strings.Contains(err.Error(), "gpu.yaml:3") {
		t.Errorf("a damaged profile: %v", err)
	}
}
