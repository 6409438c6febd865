package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/repotest/release"
	"github.com/lifegraph-os/lgos-sim/internal/wasmnode"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

const (
	olderCommit = "0123456789abcdef0123456789abcdef01234567"
	newerCommit = "fedcba9876543210fedcba9876543210fedcba98"
)

// stampCommit makes this build claim a commit until the test ends.
func stampCommit(t *testing.T, commit string) {
	before := scenarios.Commit
	scenarios.Commit = commit
	t.Cleanup(func() { scenarios.Commit = before })
}

// expectReplay runs replay, and checks its exit code and that its output has each phrase, however lines are wrapped.
func expectReplay(t *testing.T, args []string, code int, phrases ...string) string {
	t.Helper()
	got, out, errs := command(t, append([]string{"replay"}, args...)...)
	text := strings.Join(strings.Fields(out+errs), " ")
	if got != code {
		t.Errorf("replay %v: want exit code %d, got %d\n%s%s", args, code, got, out, errs)
	}
	for _, want := range phrases {
		if !strings.Contains(text, want) {
			t.Errorf("replay %v does not say %q:\n%s%s", args, want, out, errs)
		}
	}
	return text
}

// TestReleaseReplay checks that each release's records, recordings and shrunk plan still run. A digest may differ once the
// node has changed; replay must then name the release's commit.
func TestReleaseReplay(t *testing.T) {
	stampCommit(t, newerCommit)
	forEachRelease(t, func(t *testing.T, dir string) {
		files := copyStored(t, dir)
		run := filepath.Join(files, release.RunDir)
		remedy := "../lgos-sim-" + wasmnode.Released(filepath.Base(dir)).Commit[:7] + "/bin/lgos-sim replay"
		replays := [][]string{{"replay", run}, {"replay", run, "--host", strconv.Itoa(release.RecordedHost)}}
		for _, name := range []string{release.MixedDir, release.ZerosDir, release.DelaysDir, release.TabFile} {
			if release.Has(files, name) {
				replays = append(replays, []string{"replay", filepath.Join(files, name)})
			}
		}
		if release.Has(files, release.ExternalDir) {
			replays = append(replays, []string{"replay", filepath.Join(files, release.ExternalDir), "--allow-exec"})
		}
		for _, args := range replays {
			code, out, errs := command(t, args...)
			if explained := code == exitFail && strings.Contains(out, remedy); code != exitPass && !explained {
				t.Errorf("%v: exit code %d without the commit that reproduces the record:\n%s%s", args, code, out, errs)
			}
		}
		// A plan may get another outcome when the node changes, but it must run to its verdicts.
		for _, name := range []string{release.ShrunkFile, release.LuckAtFile} {
			if !release.Has(files, name) {
				continue
			}
			if code, out, errs := command(t, "replay", filepath.Join(files, name)); code == exitUsage || !strings.Contains(out, "\ndigest ") {
				t.Errorf("%s does not run: exit code %d\n%s%s", name, code, out, errs)
			}
		}
	})
}

// TestReplayOfAnOlderRecord imitates a change of the node: the record and the recording are of a run with another gossip
// period than their plan has.
func TestReplayOfAnOlderRecord(t *testing.T) {
	dir, other := filepath.Join(t.TempDir(), "it's old"), t.TempDir()
	stampCommit(t, olderCommit)
	short := []string{"run", "calm-day", "--nodes", "8", "--device", "cpu", "--set", "duration=4s", "--set", "operations=12"}
	must(t, append(short, "--out", dir, "--record", "3", "--set", "gossip=2s")...)
	must(t, append(short, "--out", other)...)
	record, err := results.Load(dir)
	if err != nil {
		t.Fatal(err)
	}
	plan, err := os.ReadFile(filepath.Join(other, results.PlanName))
	if err != nil {
		t.Fatal(err)
	}
	record.Plan.SHA256 = hash(plan)
	if err := record.Save(dir, plan); err != nil {
		t.Fatal(err)
	}
	if text := expectReplay(t, []string{dir}, exitFail, "cause nondeterminism"); strings.Contains(text, "git worktree") {
		t.Errorf("the same commit is offered as a way to reproduce the record: %s", text)
	}

	stampCommit(t, newerCommit)
	const changed = "the node or the simulator has changed between commit 0123456"
	again := fmt.Sprintf(`git worktree add --detach ../lgos-sim-0123456 %s make -C ../lgos-sim-0123456 build ../lgos-sim-0123456/bin/lgos-sim replay '%s/it'\''s old'`, olderCommit, filepath.Dir(dir))
	expectReplay(t, []string{dir}, exitFail, changed, again)
	expectReplay(t, []string{dir, "--host", "3"}, exitFail, changed, again+" --host 3")
	expectReplay(t, []string{dir, "--until", "9s/3/4000000"}, exitFail, "not the recorded run", again+" --until 9s/3/4000000")
	expectReplay(t, []string{dir, "--host", "4"}, exitPass, "not the recorded run", again+" --host 4")
	if _, err := os.Stat(recordingFile(dir, 4)); err == nil {
		t.Error("a recording of the changed node was saved beside the older record")
	}
	if text := expectReplay(t, []string{other, "--until", "9s/3/4000000"}, exitFail); strings.Contains(text, "cause") {
		t.Errorf("a replay that matches its record names a cause: %s", text)
	}

	// The recording of host 3 does not belong to another plan in the same folder.
	beside := filepath.Join(dir, "shrunk.yaml")
	if err := os.WriteFile(beside, append([]byte("# another plan\n"), plan...), 0o644); err != nil {
		t.Fatal(err)
	}
	expectReplay(t, []string{beside, "--host", "3"}, exitPass)
}

func TestMismatchCause(t *testing.T) {
	type build = results.Build
	older, newer := build{Commit: olderCommit}, build{Commit: newerCommit}
	for _, c := range []struct {
		was, is build
		want    string
		rebuild bool
	}{
		{older, newer, "has changed between commit 0123456", true},
		{older, older, "nondeterminism", false},
		{older, build{Commit: olderCommit, Dirty: true}, "Without them, commit 0123456 reproduces", true},
		{build{Commit: olderCommit, Dirty: true}, build{Commit: olderCommit, Dirty: true}, "if they are the same, the run is nondeterministic", false},
		{build{Commit: olderCommit, Dirty: true}, newer, "apply the same changes to commit 0123456", true},
		{older, build{Version: "(devel)"}, "this build does not know its commit", true},
		{build{Version: "(devel)"}, build{Version: "(devel)"}, "does not say which commit", false},
		{build{Commit: "abcdef0; rm x", Version: "v1 && rm x"}, newer, "does not say which commit", false},
		{build{Version: "v1.2.0"}, newer, "use version v1.2.0", true},
		{build{Version: "v1.2.0"}, build{Version: "v1.2.0"}, "nondeterminism", false},
		{build{Commit: olderCommit, Tested: "lost-receipt"}, older, `the mutant "lost-receipt"`, false},
		{older, build{Commit: olderCommit, Tested: "lost-receipt"}, "this build has the mutant", true},
	} {
		if text, rebuild := mismatchCause(c.was, c.is, nodeChanged); !strings.Contains(text, c.want) || rebuild != c.rebuild {
			t.Errorf("recorded by %+v, replayed by %+v: want %q and %v, got %q and %v", c.was, c.is, c.want, c.rebuild, text, rebuild)
		}
	}
}
