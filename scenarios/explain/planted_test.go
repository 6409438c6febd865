package explain

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/slow"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// TestPlantedBugs explains mutants that different checkers catch. Each story must be short, name the host and the
// operation, and mark the step in which the mutated code ran.
func TestPlantedBugs(t *testing.T) {
	slow.Skip(t)
	for _, c := range []struct {
		name, checker, wrong string
		seed                 int
	}{
		{"gossip-heads-known-no-catch-up", "delivery", `asks host \d+ for other operations \(\d+ times? by \S+s\), but never for this one`, 1},
		{"reconcile-never-pulls", "delivery", `(receives the heads of host \d+ .* never requests the missing operations|asks host \d+ for other operations .* never for this one)`, 1},
		{"journal-judges-bodies-alone", "policy", `receives operation [0-9a-f]{12} .* from Byzantine host \d+ \(push, .*; applies it \[Byzantine action: `, 1},
		{"replica-one-receipt-less", "durability", `reports operation [0-9a-f]{12} \(create_channel\) durable`, 1},
		{"compute-quorum-one-less", "compute", `signs operation [0-9a-f]{12} \(compute.accept\)`, 1},
		{"crdt-register-tie-by-arrival", "convergence", `applies operation [0-9a-f]{12} \(graph.edit\)`, 1},
		{"node-panics-on-rubbish", "panic", `goes wrong while handling a packet from (Byzantine )?host \d+`, 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			text := explained(t, c.name, c.seed)
			if lines := strings.Count(text, "\n"); lines > 30 {
				t.Errorf("%d lines are no short story", lines)
			}
			flat := strings.Join(strings.Fields(text), " ")
			if !regexp.MustCompile(`^fails ` + c.checker + `[/:]`).MatchString(flat) {
				t.Errorf("another checker's violation is told")
			}
			host := regexp.MustCompile(`host (\d+) ` + c.wrong + `[^<]*<- the first (wrong step|thing missing)`)
			if !host.MatchString(flat) {
				t.Errorf("the story does not mark %s", host)
			}
			if c.checker == "convergence" && !regexp.MustCompile(`differ first at .*: hosts (\d+) and (\d+) have the same operations, but .* host \d+ applied ([0-9a-f]{12}) before ([0-9a-f]{12})`).MatchString(flat) {
				t.Errorf("the states that part are not told")
			}
			if t.Failed() {
				t.Log(text)
			}
		})
	}
}

// explained builds the command with a mutant and returns its explanation of the run that catches it.
func explained(t *testing.T, name string, seed int) string {
	t.Helper()
	root, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	binary := filepath.Join(dir, "lgos-sim")
	m, err := search.Plant(t.Context(), filepath.Join(root, "checkers", "mutants", name+".yaml"), binary, search.Lean)
	if err != nil {
		t.Fatal(err)
	}
	args := []string{"explain", fmt.Sprintf("%s@%d", m.Scenario, seed), "--moments", "0", "--out", dir}
	if m.Nodes > 0 {
		args = append(args, "--nodes", strconv.Itoa(m.Nodes))
	}
	for k, v := range m.Set {
		args = append(args, "--set", k+"="+v)
	}
	cmd := exec.CommandContext(t.Context(), binary, args...)
	cmd.Dir = root
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return string(out)
}
