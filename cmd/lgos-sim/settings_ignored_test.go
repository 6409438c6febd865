package main

import (
	"strings"
	"testing"

	"github.com/spf13/cobra"
)

const (
	ratesOfGroups = "nodes: 4\nduration: 4s\nwork: {kind: broadcasts, begin: 2s, every: 200ms, operations: 4}\ngroups:\n" +
		"- {name: ann, count: 1, role: owner, up: 5M, down: 20M}\n"
	ownRates  = ratesOfGroups + "- {name: phones, role: member, up: 5M, down: 20M}\n"
	someRates = ratesOfGroups + "- {name: phones, role: member}\n"
)

// TestEveryCommandWarnsOfSettings finds the commands by their flag. Some stop early, at a mistake that they find after the warning.
func TestEveryCommandWarnsOfSettings(t *testing.T) {
	enterFolder(t, map[string]string{"own.yaml": ownRates})
	arguments := map[string]string{
		"run": "own.yaml --device cpu", "check": "own.yaml", "twice": "own.yaml absent.yaml --workers 0", "sweep": "own.yaml --only 0",
		"replay": "own.yaml@1", "trace": "own.yaml@1 --to 1ms", "query": "own.yaml@1 Note --host 9", "show": "own.yaml@1 --host 9",
		"view": "own.yaml@1 --host 9", "explain": "own.yaml@1 --tries 0", "shrink": "own.yaml@1", "explore": "own.yaml@1 --faults partition --max-points 1 -j 1",
		"bisect": "own.yaml@1 --good 5 --bad 6", "gossip": "--scenario own.yaml --strategy flood",
	}
	var visit func(cmd *cobra.Command)
	visit = func(cmd *cobra.Command) {
		for _, sub := range cmd.Commands() {
			visit(sub)
		}
		if cmd.Flags().Lookup("set") == nil {
			return
		}
		line := strings.TrimPrefix(cmd.CommandPath(), "lgos-sim ") + " " + arguments[cmd.Name()] + " --set bandwidth=128kbit"
		_, _, errs := command(t, strings.Fields(line)...)
		if strings.Count(unwrapped(errs), "has no effect, because the scenario's own up and down come first (group ann, group phones)") != 1 {
			t.Errorf("%s: want one warning, got %q", line, errs)
		}
	}
	visit(newRoot())
}

func TestStrictRefusesOnlyOverriddenSettings(t *testing.T) {
	enterFolder(t, map[string]string{"own.yaml": ownRates, "some.yaml": someRates})
	for _, c := range []struct {
		line, warning string
		code          int
	}{
		{"run own.yaml --seeds 1..2 --set bandwidth=1Mbit --strict", "own: --set bandwidth has no effect", exitUsage},
		{"run some.yaml --device cpu --set bandwidth=1Mbit --strict", "some: --set bandwidth applies only in part", exitPass},
		{"check some.yaml own.yaml --set bandwidth=1Mbit --strict", "own: --set bandwidth has no effect", exitUsage},
		{"check own.yaml --set bandwidth=1Mbit", "own: --set bandwidth has no effect", exitPass},
		{"check own.yaml --set checks=invariants --strict", "own: --set checks has no effect", exitPass},
		{"check own.yaml --set kernel=4 --against 5 --against-share 1 --strict", "(--against 5)", exitUsage},
		{"run own.yaml own.yaml:9 --device cpu --set fanout=6 --strict", "a node has only 3 peers", exitPass},
		{"sweep some.yaml own.yaml --set bandwidth=1Mbit --strict", "own: --set bandwidth has no effect", exitUsage},
		{"run absent.yaml --set no-excuse=none --no-excuse gone/no-quorum", "--set no-excuse has no effect", exitUsage},
	} {
		code, _, errs := command(t, strings.Fields(c.line)...)
		if code != c.code || strings.Count(unwrapped(errs), c.warning) != 1 {
			t.Errorf("%s: want exit %d and %q once, got %d and %q", c.line, c.code, c.warning, code, errs)
		}
	}
}

func TestSweepOfGeneratedScenariosWarnsOfSettings(t *testing.T) {
	t.Chdir(t.TempDir())
	code, _, errs := command(t, "sweep", "--generator", "1", "--nodes", "8", "--only", "0", "--strict", "--set", "transport=webrtc")
	if code == exitUsage || !strings.Contains(unwrapped(errs), "in run 0: --set transport has no effect") {
		t.Errorf("want only a warning, got exit %d and %q", code, errs)
	}
}

func TestBenchGossipWarnsOfEqualResultsBesideCSV(t *testing.T) {
	_, out, errs := command(t, "bench", "gossip", "--nodes=6", "--strategy=flood", "--set=broadcasts=3", "--set=store=shared,private", "--csv")
	if strings.Contains(out, "warning") || !strings.Contains(unwrapped(errs), "equal results for store=shared | store=private") {
		t.Errorf("want the warning among the errors, got %q and %q", out, errs)
	}
}
