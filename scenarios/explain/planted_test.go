package explain

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/measure/mutants"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestPlantedBugs explains mutants that different checkers catch. Each story must be short, name the host and the
// operation, and mark the step in which the mutated code ran.
func TestPlantedBugs(t *testing.T) {
	slow.Skip(t)
	for _, c := range []struct {
		name, checker, wrong string
		seed                 int
	}{
		{"gossip-heads-known-no-catch-up", "delivery", `asks host \d+ for other operations \(\d+ times? by \S+s\), but not for this one`, 1},
		{"reconcile-never-pulls", "delivery", `(receives the heads of host \d+ .* does not request the missing operations|asks host \d+ for other operations .* not for this one)`, 1},
		{"journal-judges-bodies-alone", "policy", `receives operation [0-9a-f]{12} .* from Byzantine host \d+ \(push, .*; applies it \[Byzantine action: `, 1},
		{"replica-one-receipt-less", "durability", `reports operation [0-9a-f]{12} \(create_channel\) durable`, 1},
		{"compute-quorum-one-less", "compute", `signs operation [0-9a-f]{12} \(compute.accept\)`, 1},
		{"crdt-register-tie-by-arrival", "convergence", `applies operation [0-9a-f]{12} \(graph.edit\)`, 1},
		{"shelf-quota-for-each", "availability", `goes wrong while handling a packet from host \d+`, 1},
		{"node-panics-on-rubbish", "panic", `goes wrong while handling a packet from (Byzantine )?host \d+`, 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			text := explained(t, c.name, c.seed)
			if lines := strings.Count(text, "\n"); lines > 50 {
				t.Errorf("%d lines are no short story", lines)
			}
			flat := strings.Join(strings.Fields(text), " ")
			if !regexp.MustCompile(`^wrong .* fails ` + c.checker + `[/:]`).MatchString(flat) {
				t.Errorf("another checker's violation is told")
			}
			host := regexp.MustCompile(`host (\d+) \(\S+\) ` + c.wrong + `[^<]*<- the first (wrong step|thing missing)`)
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
	for name, c := range map[string]struct{ property, cause string }{
		"rooms-removed-member-keeps-key": {"confidentiality/room-keys",
			`cause operation \w+ .* removes \w+ from the room, and host \d+ has applied it at \S+; yet at .* fails confidentiality/room-keys`},
		"tasks-tolerance-ignored": {"compute/task-no-false-conviction",
			`cause host \d+ is honest, and the two outputs of text.embed .* agree within the tolerance; yet at .* fails compute/`},
	} {
		t.Run(name, func(t *testing.T) { requireMatch(t, explained(t, name, 1, "--checker", c.property), c.cause) })
	}
	t.Run("demotion-ignores-policy", func(t *testing.T) {
		checkShrunk(t, "demotion-ignores-policy", `client request demote .* which demotes the user of host \d+ to member, with a policy`)
	})
	t.Run("failed-round-leaks-slot", func(t *testing.T) {
		checkShrunk(t, "failed-round-leaks-slot", `the round fails.* failed write rounds .* quorum.writes of host \d+ \(writer\) is at its limit`)
	})
}

// checkShrunk shrinks a mutant's failure. The explanation must name the cause, and the story must pass without the mutant.
func checkShrunk(t *testing.T, name, cause string) {
	dir := t.TempDir()
	binary, plan := filepath.Join(dir, "lgos-sim"), filepath.Join(dir, "shrunk.yaml")
	m, err := mutants.Plant(t.Context(), filepath.Join("..", "..", "checkers", "mutants", name+".yaml"), binary)
	if err != nil {
		t.Fatal(err)
	}
	run := func(args ...string) string {
		cmd := exec.CommandContext(t.Context(), binary, args...)
		cmd.Dir = filepath.Join("..", "..")
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
		return string(out)
	}
	run("shrink", m.Scenario+"@1", "--story", "--out", plan) // exits 2 unless the story fails with the mutant
	requireMatch(t, run("explain", plan, "--moments", "0"), cause)
	story, err := os.ReadFile(filepath.Join(dir, "story.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	out, err := planOf(t, string(story)).Run(scenarios.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	if out.Record.Outcome != results.Pass {
		t.Errorf("without the mutant: %s\n%s", out.Record.Why, story)
	}
}

// explained builds the command with a mutant and returns its explanation of the run that catches it.
func explained(t *testing.T, name string, seed int, flags ...string) string {
	t.Helper()
	root, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	binary := filepath.Join(dir, "lgos-sim")
	m, err := mutants.Plant(t.Context(), filepath.Join(root, "checkers", "mutants", name+".yaml"), binary, mutants.Lean)
	if err != nil {
		t.Fatal(err)
	}
	if why := scenarios.RuledOut(m.Scenario); why != "" {
		t.Skip(why)
	}
	args := []string{"explain", fmt.Sprintf("%s@%d", m.Scenario, seed), "--moments", "0", "--out", dir}
	args = append(args, flags...)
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
