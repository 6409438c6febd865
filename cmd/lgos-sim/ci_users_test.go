package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/ci"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// story has a fixed size. Its assertion, on line 11, holds only while the partition stays where it is.
const story = `# Comments, and defaults that are left out, make these lines
# differ from those of the scenario as the command prints it.
duration: 10s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: rest, count: 2, role: member}
faults: [{kind: partition, groups: [bob], begin: 1s, end: 8s}]
steps: [{at: 2s, by: ann, do: graph_create, with: {type: note}}]
assert:
  - {at: 7s, groups: [bob], query: "note | count", equals: 0}
`

// enterProject is enterFolder with one small regression plan in plans/, which is quicker than the built-in ones.
func enterProject(t *testing.T, files map[string]string) {
	t.Helper()
	files["tiny.yaml"] = tinyScenario
	enterFolder(t, files)
	t.Setenv("GITHUB_STEP_SUMMARY", "")
	must(t, "run", "tiny.yaml", "--device", "cpu", "--out", "plans")
}

// runCI returns the exit code of ci in a project, and all that it prints, as one line.
func runCI(t *testing.T, line string) (int, string) {
	t.Helper()
	code, out, errs := command(t, strings.Fields("ci --commit 0123456 --plans plans --repeat 0 --out out "+line)...)
	return code, strings.Join(strings.Fields(out+errs), " ")
}

func wantAll(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Errorf("no %q in:\n%s", part, text)
		}
	}
}

func ciFile(t *testing.T, name string) string {
	t.Helper()
	b, err := os.ReadFile(filepath.Join("out", name))
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

// TestSweepVariesAStory: an assertion fails a varied run only if it is an invariant, with the line of the user's file,
// also when worker processes do the runs.
func TestSweepVariesAStory(t *testing.T) {
	slow.Skip(t)
	enterFolder(t, map[string]string{
		"a/story.yaml": story, "b/story.yaml": strings.Replace(story, "equals: 0", "equals: 0, invariant: true", 1),
	})
	flags := strings.Fields("--seeds 24 --ahead 2 --fresh 0 --repeat 0 --jobs 1")
	out := must(t, append([]string{"sweep", "a"}, flags...)...)
	if !regexp.MustCompile(`varied  \d+ runs .* left out \d+ assertions`).MatchString(out) {
		t.Errorf("it does not say what it left out:\n%s", out)
	}
	code, out, _ := command(t, append([]string{"sweep", "b"}, flags...)...)
	if code != exitFail || !strings.Contains(out, "assertions/line-11:") {
		t.Fatalf("a false invariant: exit %d\n%s", code, out)
	}
	plan := regexp.MustCompile(`replay  lgos-sim replay (\S+)`).FindStringSubmatch(out)[1]
	wantAll(t, must(t, "replay", plan), "assertions/line-11:", "same    digest and verdicts as recorded")
}

// TestCIReportsEachStory: false claims on the same line of two files are two failures, each with its file.
func TestCIReportsEachStory(t *testing.T) {
	wrong := strings.Replace(story, "equals: 0", "equals: 7", 1)
	enterProject(t, map[string]string{"s/one.yaml": wrong, "s/two.yaml": wrong, "s/right.yaml": story})
	code, out := runCI(t, "s --seeds 3 --annotations github")
	if code != exitFail {
		t.Errorf("exit %d", code)
	}
	wantAll(t, out, "2 distinct failures", "at s/one.yaml:11", "at s/two.yaml:11", "file=s/two.yaml,line=11::")
	wantAll(t, ciFile(t, ci.SummaryName), "- at `s/one.yaml:11`", "2 runs failed this way")
}

// TestCIResizes: a scenario that ci makes smaller keeps only its invariants, and its commands give the same verdict.
func TestCIResizes(t *testing.T) {
	open := "nodes: 10\n" + strings.Replace(story, "rest, count: 2", "rest", 1) + `  - {query: "note | count", equals: 5%s}` + "\n"
	enterProject(t, map[string]string{"open.yaml": fmt.Sprintf(open, ""), "invariant.yaml": fmt.Sprintf(open, ", invariant: true"), "fixed.yaml": story})
	code, out := runCI(t, "open.yaml fixed.yaml --nodes 3 --seeds 2")
	if code != exitPass {
		t.Errorf("exit %d", code)
	}
	leftOut := "open ran with 3 of its 10 nodes, and left out 2 assertions without invariant: true and the results of 1 step; --nodes 10 checks them"
	wantAll(t, out, leftOut, "at most 3 nodes, except for 1 that cannot be that small")
	wantAll(t, ciFile(t, ci.SummaryName), leftOut)
	if n := strings.Count(ciFile(t, ci.JUnitName), `<skipped message="`+leftOut); n != 4 {
		t.Errorf("want the steps, the assertions and each of the two skipped, got %d cases", n)
	}

	code, out = runCI(t, "invariant.yaml --nodes 5 --seeds 1")
	if code != exitFail {
		t.Fatalf("a false invariant: exit %d\n%s", code, out)
	}
	first := regexp.MustCompile(`first lgos-sim (.*) replay lgos-sim replay (\S+)`).FindStringSubmatch(out)
	code, again, _ := command(t, strings.Fields(first[1])...)
	if code != exitFail {
		t.Errorf("%s: exit %d", first[1], code)
	}
	wantAll(t, first[1], "--nodes 5", "--set checks=invariants")
	wantAll(t, again, "assertions/line-13:")
	wantAll(t, must(t, "replay", first[2]), "assertions/line-13:", "same    digest and verdicts as recorded")
}

// TestStrictSearch: a misspelt type is a warning in ci and in sweep, and with --strict no pass.
func TestStrictSearch(t *testing.T) {
	enterProject(t, map[string]string{"typo.yaml": strings.Replace(story, "note | count", "noet | count", 1)})
	const warning = "assertions/line-11: nothing in the run has the type"
	for flag, want := range map[string]int{"--strict=false": exitPass, "--strict": exitNotGreen} {
		code, out := runCI(t, "typo.yaml --seeds 2 --annotations github "+flag)
		if code != want {
			t.Errorf("ci %s: exit %d\n%s", flag, code, out)
		}
		wantAll(t, out, "warning typo.yaml: "+warning, "file=typo.yaml,line=11::")
		code, out, _ = command(t, "sweep", "typo.yaml", "--seeds", "3", "--jobs", "1", flag)
		if code != want || strings.Count(out, warning) != 1 {
			t.Errorf("sweep %s: exit %d\n%s", flag, code, out)
		}
	}
}

// TestCILeavesOutModels: without a model, its scenarios are skipped, and a ci that has no other is no pass.
func TestCILeavesOutModels(t *testing.T) {
	withoutModels(t)
	embed := "nodes: 6\nwork: [{kind: tasks, kernels: [text.embed]}]\n"
	enterProject(t, map[string]string{"s/embed.yaml": embed, "s/story.yaml": story})
	code, out := runCI(t, "s semantic-search --seeds 2 --repeat 1")
	if code != exitPass {
		t.Errorf("exit %d", code)
	}
	wantAll(t, out, "note left out embed, semantic-search: a pretrained model is needed", "runs 1 run: 1 as expected", "2 repeated")
	wantAll(t, ciFile(t, ci.JUnitName), `<skipped message="left out: a pretrained model is needed`)
	code, out = runCI(t, "s/embed.yaml --seeds 2")
	if code != exitNotGreen {
		t.Errorf("with nothing to run: exit %d\n%s", code, out)
	}
	code, out = runCI(t, "s/embed.yaml s/story.yaml --seeds 1")
	if code != exitNotGreen {
		t.Errorf("without a file that was named: exit %d\n%s", code, out)
	}
	wantAll(t, ciFile(t, ci.JUnitName), `<error type="unknown" message="a pretrained model is needed`)
	code, out, errs := command(t, "sweep", "s", "--seeds", "2", "--jobs", "1", "--repeat", "1")
	if code != exitPass || !strings.Contains(errs, "left out s/embed.yaml") {
		t.Errorf("sweep: exit %d\n%s%s", code, out, errs)
	}
}

// TestCIWritesReportsOnErrors: a mistake leaves a JUnit error and a summary, in place of earlier results.
func TestCIWritesReportsOnErrors(t *testing.T) {
	enterProject(t, map[string]string{
		"s/a.yaml": "nodez: 3\n", "s/b.yaml": "duratin: 3s\n", "late.yaml": story + "nodes: 9\n",
		"warns.yaml": tinyScenario + "network: {kind: regions, latency: 5ms}\n",
	})
	for line, parts := range map[string][]string{
		"s":                     {"s/a.yaml:1", "s/b.yaml:1"},
		"tiny.yaml --shard 3/2": {"give I/N"},
		"warns.yaml --strict":   {"--strict allows no warning"},
		"late.yaml tiny.yaml":   {"late.yaml", "4 hosts"}, // this shows only when it runs
	} {
		code, out := runCI(t, line+" --seeds 1")
		if code != exitUsage {
			t.Errorf("%s: exit %d", line, code)
		}
		wantAll(t, out, parts...)
		wantAll(t, ciFile(t, ci.SummaryName), append(parts, "# lgos-sim: unknown")...)
		wantAll(t, ciFile(t, ci.JUnitName), append(parts, `classname="lgos-sim.ci"`, "<error ")...)
	}
}

// TestInstalledCI runs ci as a new user does: a binary outside the checkout, without ONNX Runtime, on a copy of the
// examples and on the README's scenario.
func TestInstalledCI(t *testing.T) {
	dir := t.TempDir()
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	binary, binaryErr := os.ReadFile(self)
	readme, readmeErr := os.ReadFile(filepath.Join("..", "..", "README.md"))
	split := regexp.MustCompile("(?s)```yaml title=split.yaml\n(.*?)```").FindSubmatch(readme)
	examples := os.DirFS(filepath.Join("..", "..", "scenarios", "examples"))
	err = errors.Join(binaryErr, readmeErr, os.CopyFS(filepath.Join(dir, "examples"), examples))
	if err != nil || split == nil {
		t.Fatalf("%v; the README has split.yaml: %v", err, split != nil)
	}
	writeScripts(t, dir, map[string]string{"bin/lgos-sim": string(binary), "split.yaml": string(split[1])})
	env := slices.DeleteFunc(os.Environ(), func(v string) bool { return strings.HasPrefix(v, "LGOS_") || strings.HasPrefix(v, "GITHUB_") })
	env = append(env, "LGOS_SIM_AS_COMMAND=1", "HOME="+dir, "XDG_CACHE_HOME="+dir, "HF_HUB_OFFLINE=1")
	sources := []string{"examples", "split.yaml", "embeddings"}
	seeds := "100" // the first 32 runs of a sweep are never mutated
	if testing.Short() {
		seeds = "2"
		sources = sources[1:]
	}
	for _, commit := range slow.Cases(t, 5, []string{"6d147ee", "4c0cc62", "0123456", "abcdef0", "fffffff"}) {
		args := slices.Concat([]string{"ci"}, sources, []string{"--strict", "--commit", commit, "--seeds", seeds})
		cmd := exec.CommandContext(t.Context(), filepath.Join(dir, "bin", "lgos-sim"), args...)
		cmd.Dir, cmd.Env = dir, env
		b, err := cmd.CombinedOutput()
		out := strings.Join(strings.Fields(string(b)), " ")
		if err != nil {
			t.Errorf("commit %s: %v\n%s", commit, err, b)
		}
		wantAll(t, out, "skipped embeddings: a pretrained model is needed", "sweep "+seeds+" runs", "pass 0 distinct failures")
		if strings.Count(out, "a pretrained model is needed") != 2 { // at the start and in the totals
			t.Errorf("an example was left out:\n%s", b)
		}
	}
}

// TestCIRunsFilesAsWritten: a large file keeps its size and its assertions unless --nodes is given, and the built-in plans
// do not take its budget.
func TestCIRunsFilesAsWritten(t *testing.T) {
	enterProject(t, map[string]string{
		"s/big.yaml": "nodes: 61\nduration: 4s\nwork: [{kind: chat, operations: 5}]\nassert:\n" +
			"  - {metric: delivery p50, below: 1ms}\n  - {metric: delivery p50, below: 1h, invariant: true}\n",
		"known.yaml": "- {scenario: big, seeds: all, checker: assertions, reason: shrinking is slow, expiry: 2999-01-01}\n",
	})
	out := must(t, strings.Fields("ci s --commit 0123456 --seeds 1 --repeat 0 --known known.yaml --out out")...)
	wantAll(t, out, "plans   none", "runs    1 run: 1 known (each scenario once, as written)")
	wantAll(t, ciFile(t, ci.JUnitName), `name="nodes" value="61"`, "assertions/line-5:")

	code, out := runCI(t, "s --nodes 4 --seeds 1")
	if code != exitPass {
		t.Errorf("with --nodes: exit %d", code)
	}
	wantAll(t, out, "plans 1 run: 1 as expected")
	junit := ciFile(t, ci.JUnitName)
	skipped := regexp.MustCompile(`name="(\S+)" time="\S+">\s*<skipped`).FindAllStringSubmatch(junit, -1)
	if len(skipped) != 1 || skipped[0][1] != "assertions/line-5" {
		t.Errorf("want only the first assertion skipped, got:\n%s", junit)
	}
}
