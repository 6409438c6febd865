package main

import (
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
