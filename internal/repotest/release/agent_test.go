package release

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/repotest/release/snapshot"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestReleaseAgents runs the agent module that each release compiled from scenarios/testdata/agent on today's nodes.
func TestReleaseAgents(t *testing.T) {
	modules, _ := filepath.Glob(filepath.Join("testdata", "*", snapshot.FilesDir, "agent.wasm.gz"))
	if len(modules) == 0 {
		t.Fatal("no release has a stored agent")
	}
	for _, stored := range modules {
		module, err := readGzip(stored)
		if err != nil {
			t.Fatal(err)
		}
		dir := t.TempDir()
		for name, content := range map[string][]byte{"count.wasm": module, "count.yaml": []byte(agentScenario)} {
			if err := os.WriteFile(filepath.Join(dir, name), content, 0o644); err != nil {
				t.Fatal(err)
			}
		}
		s, err := scenarios.Load(filepath.Join(dir, "count.yaml"))
		if err != nil {
			t.Fatalf("%s: %v", stored, err)
		}
		o, err := scenarios.Run(s, scenarios.Settings{Seed: 1})
		if err != nil {
			t.Fatalf("%s: %v", stored, err)
		}
		if ok, why := scenarios.Expected(o); !ok {
			t.Errorf("%s: %s", stored, why)
		}
	}
}

// agentScenario passes only if the agent has read a channel and posted in it.
const agentScenario = `nodes: 4
duration: 10s
work:
  - {kind: agents, groups: [people], operations: 1, file: count.wasm, args: {label: Census}}
assert:
  - {at: end, query: 'Message[text~"Census: "] | count', equals: 1}
`
