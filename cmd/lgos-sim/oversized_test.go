package main

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
)

// TestOversizedFiles gives each command that takes a file one of 3 GiB, which is sparse. The command must refuse it by its
// name, and must not have read it.
func TestOversizedFiles(t *testing.T) {
	const size, mostAllocated = 3 << 30, 500 << 20 // ci needs 350 MiB for its built-in plans
	t.Chdir(t.TempDir())
	for _, name := range []string{"huge", "huge.lgoslife", "huge.wasm", "run/record.json", "folder/huge.yaml", "huge-page/node.json", "huge-page/index.html"} {
		err := os.MkdirAll(filepath.Dir(name), 0o755)
		if err == nil {
			err = os.WriteFile(name, nil, 0o600)
		}
		if err == nil {
			err = os.Truncate(name, size)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	for _, line := range []string{
		"run huge", "run folder", "check huge", "check folder", "describe huge", "twice huge", "sweep huge", "ci huge --commit abcdef0", "compare huge huge",
		"replay huge", "replay run", "replay huge@1", "replay huge.lgoslife", "explain huge", "explore huge", "shrink huge", "trace huge",
		"show huge", "query huge *", "view huge", "bisect huge --good v0.3", "verify huge.lgoslife", "run calm-day --against huge.wasm",
		"ci --commit abcdef0 --known huge", "ci --commit abcdef0 --plans folder",
		"mutants folder", "ingest huge", "models translate huge", "models search word huge",
		"bench engine --peers huge", "bench crdt --trace huge", "bench crdt --conformance huge", "bench gossip --scenario huge",
		"bench crdt --compare huge", "restore huge --data new", "publish --to huge-page",
		"live --listen 127.0.0.1:0 --assets huge-page --tls-cert huge --tls-key huge", "worker --nats nats://127.0.0.1:1 --creds huge",
		"worker --nats nats://127.0.0.1:1 --tls-ca huge",
	} {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		code, out, errs := command(t, strings.Fields(line)...)
		runtime.ReadMemStats(&after)
		if code == exitPass || !strings.Contains(out+errs, "huge") && !strings.Contains(out+errs, "record.json") {
			t.Errorf("lgos-sim %s: exit %d\n%s%s", line, code, out, errs)
		}
		if allocated := after.TotalAlloc - before.TotalAlloc; allocated > mostAllocated {
			t.Errorf("lgos-sim %s allocated %d MiB", line, allocated>>20)
		}
	}
}

// TestEveryYAMLFileHasTheLimits gives each reader of YAML what would take the parser quadratic time.
func TestEveryYAMLFileHasTheLimits(t *testing.T) {
	var keys strings.Builder
	for i := range 5000 {
		fmt.Fprintf(&keys, "k%d: 1\n", i)
	}
	for says, text := range map[string]string{
		"at most 32 brackets": "a: " + strings.Repeat("[", 50_000),
		"at most 4096 keys":   keys.String(),
		"without a value":     "a:\n" + strings.Repeat("-\n", 5000),
	} {
		enterFolder(t, map[string]string{
			"f/bad.yaml": text, "plan.yaml": "lgos-sim-plan: 1\n" + text, "s.yaml": tinyScenario, "go.mod": "module m\n",
			"device.yaml": tinyScenario + "groups: [{name: all, role: owner, device: f/bad.yaml}]\n",
		})
		for _, line := range []string{
			"check f/bad.yaml", "check f", "replay plan.yaml", "run device.yaml", "mutants f", "ci s.yaml --commit abcdef0 --known f/bad.yaml",
			"mutants --auto node/op --explained f/bad.yaml",
		} {
			code, out, errs := command(t, strings.Fields(line)...)
			if code != exitUsage || !strings.Contains(strings.Join(strings.Fields(out+errs), " "), says) {
				t.Errorf("lgos-sim %s: want exit 3 and %q, got %d:\n%.500s", line, says, code, out+errs)
			}
		}
	}
}
