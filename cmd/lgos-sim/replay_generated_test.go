package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestReplayOfIdlePlan checks that replay counts a generated run as its sweep does, and excuses nothing else.
func TestReplayOfIdlePlan(t *testing.T) {
	const (
		generated = "about: A randomly generated scenario.\n"
		idle      = "nodes: 4\nduration: 4s\nwork: [{kind: chat, operations: 5}]\nfaults: [{kind: full-disk, hosts: \"2\", begin: 1500ms, end: 1501ms}]\n"
		wrong     = "assert: [{metric: delivery p50, below: 1us}]\n"
	)
	for text, want := range map[string]int{generated + idle: 0, idle: exitNotGreen, generated + idle + wrong: exitFail} {
		s, err := scenarios.Parse("idle.yaml", []byte(text))
		if err != nil {
			t.Fatal(err)
		}
		o, err := scenarios.Run(s, scenarios.Settings{Seed: 1})
		if err != nil {
			t.Fatal(err)
		}
		file := filepath.Join(t.TempDir(), "plan.yaml")
		err = os.WriteFile(file, o.Plan, 0o644)
		if err != nil {
			t.Fatal(err)
		}
		code, out, errs := command(t, "replay", file)
		if code != want {
			t.Errorf("%swant exit %d, got %d\n%s%s", text, want, code, out, errs)
		}
	}
}
