//go:build cgo && !nogpu && !lean && (linux || darwin) && (amd64 || arm64)

package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
)

const productsOnAProfile = `
nodes: 4
duration: 8s
network: {kind: fixed, latency: 1ms}
groups:
  - {name: requesters, count: 1, role: owner}
  - {name: workers, role: member, device: card.yaml}
work:
  - {kind: tasks, workers: [workers], requesters: [requesters], tasks: 2, kernels: [matmul.f32], size: 150}
`

func TestCommandsOnAGPUThatRoundsDifferently(t *testing.T) {
	self, err := os.ReadFile(os.Args[0])
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	if err := os.WriteFile("lgos-sim", self, 0o755); err != nil { // a binary that is named like a test starts no GPU worker
		t.Fatal(err)
	}
	putFile(t, "products.yaml", productsOnAProfile)
	expect := func(card, line string, want ...string) string {
		t.Helper()
		cmd := exec.CommandContext(t.Context(), "./lgos-sim", strings.Fields(line)...)
		cmd.Env = append(os.Environ(), standInEnvVar+"="+card)
		out, err := cmd.CombinedOutput()
		text := strings.Join(strings.Fields(string(out)), " ")
		if err != nil || slices.ContainsFunc(want, func(w string) bool { return !strings.Contains(text, w) }) {
			t.Fatalf("%s, on a card that %s: want %q (error: %v):\n%s", line, card, want, err, out)
		}
		return text
	}
	record := func(folder string) *results.Record {
		t.Helper()
		r, err := results.Load(folder)
		if err != nil {
			t.Fatal(err)
		}
		return r
	}

	const saved = "the CPU gave 1 of the 1 times, because the adapter may not run those jobs of matmul.f32"
	expect(alwaysRounds, "bench gpu --kernel matmul.f32 --size 200 --device webgpu --save-profile card.yaml --csv=t.csv", "webgpu is NOT exact", "warning card.yaml: "+saved)
	if profile := contentOf(t, "card.yaml"); !strings.Contains(profile, saved) || !strings.Contains(profile, "device: cpu, fallback: true") {
		t.Errorf("the profile does not say that its time is the CPU's:\n%s", profile)
	}
	if table := contentOf(t, "t.csv"); strings.Count(table, "\nmatmul.f32,200,") != 2 {
		t.Errorf("want a line for each device:\n%s", table)
	}

	const run = "run products.yaml --device webgpu --out "
	text := expect(roundsUnlessGuarded, run+"guarded", "card.yaml has the CPU's times for jobs of matmul.f32")
	exact := record("guarded")
	if strings.Contains(text, "and cpu") || exact.Device.Fallback != "" || !strings.Contains(exact.Device.Test, "matmul.f32 tiled-guarded") {
		t.Errorf("want the guarded variant and no fallback, got %+v:\n%s", exact.Device, text)
	}

	const excluded = "the CPU computes matmul.f32, cosine.topk in place of the GPU"
	for folder, c := range map[string]struct{ card, flags, want string }{
		"rounds": {alwaysRounds, "", excluded},
		"forced": {roundsUnlessGuarded, " --variant tiled", excluded},
		"fails":  {failsAfterSelfTest, "", "jobs after the device failed on them"},
	} {
		expect(c.card, run+folder+c.flags, c.want, "device webgpu and cpu")
		r := record(folder)
		if !strings.Contains(r.Device.Fallback, c.want) || !slices.Contains(r.Warnings, r.Device.Fallback) || r.Digest != exact.Digest {
			t.Errorf("%s: device %+v, warnings %q, digest %s for %s", folder, r.Device, r.Warnings, r.Digest, exact.Digest)
		}
		if !strings.Contains(contentOf(t, filepath.Join(folder, results.ReportName)), c.want) {
			t.Errorf("%s: the report lacks the warning", folder)
		}
	}
	if text := expect(alwaysRounds, "run products.yaml --seeds 1..2 --out several"); strings.Count(text, excluded) != 1 {
		t.Errorf("want one warning for two runs:\n%s", text)
	}
}
