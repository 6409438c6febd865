package main

import (
	"fmt"
	"os"
	"strings"
	"testing"
)

// lossyNote fails with seed 4, and passes with the seeds before it.
const lossyNote = `duration: 6s
network: {kind: fixed, latency: 20ms, loss: 25%}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
steps: [{at: 4s, by: ann, do: graph_create, with: {type: note}}]
assert: [{name: arrives, at: 4.1s, query: 'note | count', equals: 1}]
`

// expectCommand checks the exit code of a command line, and that its output has some phrases.
func expectCommand(t *testing.T, line string, want int, phrases ...string) string {
	t.Helper()
	code, out, errs := command(t, strings.Fields(line)...)
	text := unwrapped(out + errs)
	if code != want {
		t.Errorf("%s: want exit %d, got %d:\n%s%s", line, want, code, out, errs)
	}
	for _, phrase := range phrases {
		if !strings.Contains(text, phrase) {
			t.Errorf("%s does not say %q:\n%s%s", line, phrase, out, errs)
		}
	}
	return text
}

func TestAStoryRunsAtItsSeed(t *testing.T) {
	const comment = "# Until its bug is fixed, this fails with seed 4: assertions/arrives\n"
	enterFolder(t, map[string]string{
		"note.yaml": lossyNote, "released.yaml": comment + lossyNote, "both.yaml": comment + "seed: 2\n" + lossyNote, "zero.yaml": "seed: 0\n" + lossyNote,
	})
	expectCommand(t, "shrink note.yaml@4 --story -j1 --out shrunk.yaml", exitPass, "1 step with seed 4")
	const replaced = "story.yaml has the seed 4, which this command replaces"
	expectCommand(t, "run story.yaml --device cpu --out o", exitFail, "story seed 4")
	expectCommand(t, "run story.yaml --device cpu --seed 1 --strict", exitPass, replaced)
	expectCommand(t, "run story.yaml@2 --device cpu", exitPass, replaced)
	expectCommand(t, "run story.yaml --device cpu --seeds 1..2 -j1", exitPass, replaced)
	expectCommand(t, "run story.yaml both.yaml --device cpu --runs 2 -j1", exitFail, "story@4", "story@5", "both@2", "both@3")
	expectCommand(t, "run released.yaml --device cpu --strict", exitFail, "released seed 4")
	expectCommand(t, "check story.yaml --seed 3", exitPass, replaced)
	expectCommand(t, "check zero.yaml", exitPass, "seed: 0 is read as if the key were left out")
	expectCommand(t, "replay story.yaml", exitFail, "assertions/arrives")
	expectCommand(t, "sweep story.yaml --only 0 --out swept", exitFail, "story seed 4")
	expectCommand(t, "ci story.yaml --commit 2222222 --seeds 1 --repeat 0 -j1 --out ci", exitFail, "story@4")

	plan, err := os.ReadFile("o/plan.yaml")
	if err != nil || strings.Count(string(plan), "seed:") != 1 {
		t.Errorf("want a plan with only the seed of its run, got %v:\n%s", err, plan)
	}
}

func TestReplayWithOtherNetworkSeeds(t *testing.T) {
	enterFolder(t, map[string]string{"note.yaml": lossyNote, "calm.yaml": strings.Replace(lossyNote, ", loss: 25%", "", 1)})
	expectCommand(t, "run note.yaml --device cpu --out passed", exitPass)
	text := expectCommand(t, "replay passed --luck 1..8 --out found", exitFail, "8 network seeds:", "pass network seed", "assertions/arrives")
	var luck int
	var digest string
	_, err := fmt.Sscanf(text[max(0, strings.Index(text, "fail network seed")):], "fail network seed %d digest %s", &luck, &digest)
	if err != nil {
		t.Fatalf("%v in %s", err, text)
	}
	expectCommand(t, fmt.Sprint("run note.yaml --device cpu --luck ", luck), exitFail, digest)
	expectCommand(t, fmt.Sprintf("replay found/luck-%d.yaml", luck), exitFail, digest)

	plan, err := os.ReadFile("passed/plan.yaml")
	if err == nil {
		err = os.WriteFile("switches.yaml", append(plan, "luck-at: {from: 1s, luck: 7}\n"...), 0o644)
	}
	if err != nil {
		t.Fatal(err)
	}
	expectCommand(t, fmt.Sprint("replay switches.yaml --luck ", luck), exitFail, digest, "in place of the plan's luck-at")
	expectCommand(t, "replay passed --ignore-record --luck 1..x", exitUsage, "--luck 1..x")
	expectCommand(t, "replay passed --luck 1 --until 3s", exitUsage, "look into one run")
	expectCommand(t, "replay calm.yaml@1 --luck 1,2", exitPass, "all runs are the same")
}

func TestAPassingPlanIsTriedWithJitter(t *testing.T) {
	enterFolder(t, map[string]string{"t.yaml": tinyScenario + "network: {kind: fixed, latency: 20ms}\n"})
	expectCommand(t, "run t.yaml --device cpu --out o", exitPass)
	if text := expectCommand(t, "replay o", exitPass); strings.Contains(text, "--luck") {
		t.Errorf("a run that never failed points to --luck: %s", text)
	}
	err := os.Rename("o/plan.yaml", "plan.yaml")
	if err != nil {
		t.Fatal(err)
	}
	expectCommand(t, "replay plan.yaml", exitPass, "lgos-sim replay plan.yaml --luck 1..20")
	if text := expectCommand(t, "replay plan.yaml --luck 1..2", exitPass, "20 % jitter"); strings.Contains(text, "all runs are the same") {
		t.Errorf("the network seed changed nothing: %s", text)
	}
}
