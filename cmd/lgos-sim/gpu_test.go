//go:build cgo && !nogpu && !lean && (linux || darwin) && (amd64 || arm64)

package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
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
	if os.Getenv("GPU") == "off" {
		t.Skip("switched off by GPU=off")
	}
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
	if table := contentOf(t, "t.csv"); strings.Count(table, "\nmatmul.f32,200,") != 3 {
		t.Errorf("want a line for each device, and one for the kept operand:\n%s", table)
	}

	wrong := exec.CommandContext(t.Context(), "./lgos-sim", strings.Fields("bench gpu --kernel matmul.f32 --shape 2x3x4 --device webgpu --json=wrong.json")...)
	wrong.Env = append(os.Environ(), standInEnvVar+"="+isWrongAfterSelfTest)
	out, _ := wrong.CombinedOutput()
	named := strings.Contains(strings.Join(strings.Fields(string(out)), " "), "differs from the reference: matmul.f32 of 2x3x4 on webgpu,")
	if wrong.ProcessState.ExitCode() != exitFail || !named || !strings.Contains(contentOf(t, "wrong.json"), `"equal": false`) {
		t.Errorf("want exit code 1 and the table, got %d:\n%s", wrong.ProcessState.ExitCode(), out)
	}

	const run = "run products.yaml --device webgpu --out "
	text := expect(roundsUnlessGuarded, run+"guarded", "card.yaml has the CPU's times for jobs of matmul.f32")
	exact := record("guarded")
	if strings.Contains(text, "and cpu") || exact.Device.Fallback != "" || !regexp.MustCompile(`matmul.f32 \w+-fma`).MatchString(exact.Device.Test) {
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

func TestBadShapesAreRefused(t *testing.T) {
	cases := map[string]string{
		"bench gpu --shape 32x768":                                  `"32x768" is no shape: give the three sides`,
		"bench gpu --shape 1x-2x3":                                  "is no shape",
		"bench gpu --shape 1x16385x1":                               "--shape 1x16385x1: matmul.f32: k is 16385; it must be 1 to 16384",
		"bench gpu --shape 16384x16384x16384":                       "at most 134217728 (128 MiB)",
		"bench gpu --shape 2x2x2 --kernel bfs.u32":                  "bfs.u32 takes --size",
		"bench gpu --shape 2x2x3 --kernel cosine.topk --device cpu": "k is 3; it must be 1 to 2",
	}
	for line, want := range cases {
		cmd := exec.CommandContext(t.Context(), os.Args[0], strings.Fields(line)...)
		out, _ := cmd.CombinedOutput()
		if cmd.ProcessState.ExitCode() != 3 || !strings.Contains(strings.Join(strings.Fields(string(out)), " "), want) {
			t.Errorf("%s: want exit code 3 and %q, got %d:\n%s", line, want, cmd.ProcessState.ExitCode(), out)
		}
	}
}
