package runtest

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// adapted parses a scenario in which NODE stands for the command of testdata/scope.cjs.
func adapted(t *testing.T, text string) scenarios.Scenario {
	t.Helper()
	files := []string{examples + "/dist/adapter.cjs", "testdata/scope.cjs"}
	for _, file := range files {
		_, err := os.ReadFile(file) // so that Go's test cache depends on it
		if err != nil {
			t.Fatalf("run scripts/external.sh, which builds the adapter: %v", err)
		}
	}
	return parse(t, strings.ReplaceAll(text, "NODE", "node, "+strings.Join(files, ", ")))
}

const twoNodes = "nodes: 2\nnetwork: {latency: 20ms}\ngroups: [{name: peers, command: [NODE]}]\n"

func wantPass(t *testing.T, s scenarios.Scenario) *scenarios.Outcome {
	t.Helper()
	o := run(t, s, scenarios.Settings{})
	if r := &o.Record; r.Outcome != results.Pass || len(r.Warnings) > 0 {
		t.Errorf("%s: %s; warnings: %v", r.Outcome, r.Why, r.Warnings)
	}
	return o
}

func TestTheAdaptersScope(t *testing.T) {
	steps, assertions := "steps:\n", "assert:\n"
	for _, c := range []struct{ request, want string }{
		{"bytes", "true"}, {"clone", "true"}, {"errors", "true"}, {"wasm", "0"}, {"poll", "50"}, {"order", "[1, 2]"},
		{"sleep", "300"}, {"promisify", "30"}, {"refresh", "30"}, {"interval", "[tick, tick, AbortError]"},
		{"clocks", "true"}, {"channel", "[1]"}, {"blob", "0"},
	} {
		steps += fmt.Sprintf("  - {by: 1, do: %s, as: %[1]s}\n", c.request)
		assertions += fmt.Sprintf("  - {step: %s, equals: %s}\n", c.request, c.want)
	}
	wantPass(t, adapted(t, twoNodes+steps+assertions))
}

func TestARestartedHostReconnectsAtOnce(t *testing.T) {
	for _, restarted := range []string{"1", "2", "peers"} {
		t.Run(restarted, func(t *testing.T) {
			wantPass(t, adapted(t, twoNodes+fmt.Sprintf(`duration: 60s
steps:
  - {at: 2s, by: %s, do: crash}
  - {at: 3s, by: %[1]s, do: restart}
  - {at: 3300ms, by: 1, do: greet}
  - {at: 3300ms, by: 2, do: greet}
  - {at: 50s, by: 1, do: links, as: first}
  - {at: 50s, by: 2, do: links, as: second}
assert:
  - {step: first, equals: {open: 1, heard: [2]}}
  - {step: second, equals: {open: 1, heard: [1]}}
`, restarted)))
		})
	}
}
