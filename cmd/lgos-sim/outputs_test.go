package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// folderContents maps every path below the working directory to its content.
func folderContents(t *testing.T) (all []string) {
	t.Helper()
	err := filepath.WalkDir(".", func(path string, _ os.DirEntry, err error) error {
		b, _ := os.ReadFile(path) // a folder has no content
		all = append(all, path+" "+hash(b))
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// TestBadOutputsAreRefused checks that each command refuses before it prints or changes anything.
func TestBadOutputsAreRefused(t *testing.T) {
	t.Chdir(t.TempDir())
	run(t, "done", "calm-day")
	scenario := []byte(must(t, "describe", "calm-day"))
	for _, file := range []string{"mine/plan.yaml", "mine/scenario.yaml", "many/calm-day-2/plan.yaml", "ci/finds/x/s.yaml", "ci/summary.md", "file"} {
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, scenario, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	for link, to := range map[string]string{"alias": "mine", "link.yaml": "mine/plan.yaml", "dangling": "nowhere", "mine/explain.html": "../done/plan.yaml"} {
		if err := os.Symlink(to, link); err != nil {
			t.Fatal(err)
		}
	}
	const overwrite, notFolder = "would overwrite the input", "file is not a folder"
	before := folderContents(t)
	for line, want := range map[string]string{
		"run mine/plan.yaml --out mine":                         overwrite + " mine/plan.yaml",
		"run mine/plan.yaml@3 --out alias":                      overwrite,
		"run link.yaml --out mine/":                             overwrite,
		"run many/calm-day-2/plan.yaml --seeds 1..2 --out many": overwrite,
		"run mine/scenario.yaml --junit alias/scenario.yaml":    overwrite,
		"run two-writers --set trace=file --junit file":         overwrite,
		"run calm-day --out file":                               notFolder,
		"run calm-day --out file/below":                         notFolder,
		"run calm-day --out dangling":                           "dangling is not a folder",
		"run calm-day --out " + strings.Repeat("x", 300):        "too long",
		"run calm-day --junit file/junit.xml":                   notFolder,
		"run calm-day --junit mine":                             "is a directory",
		"shrink done --out done/plan.yaml":                      overwrite,
		"shrink done/plan.yaml --json done/record.json":         overwrite,
		"shrink mine/plan.yaml@1 --out link.yaml":               overwrite,
		"shrink done --out file/x.yaml":                         notFolder,
		"explain done --out mine":                               overwrite,
		"explain done --out file":                               notFolder,
		"sweep calm-day --out file":                             notFolder,
		"ci --commit 1234567 --out file":                        notFolder,
		"ci ci/finds/x/s.yaml --commit 1234567 --out ci":        overwrite,
		"mutants . --json file/x":                               notFolder,
		"bench gpu --json file/x":                               notFolder,
		"bench crdt --trace file --json file":                   overwrite,
	} {
		code, out, errs := command(t, strings.Fields(line)...)
		if code != exitUsage || out != "" || !strings.Contains(strings.Join(strings.Fields(errs), " "), want) {
			t.Errorf("lgos-sim %s: exit %d, %q %q; want %q", line, code, out, errs, want)
		}
		if after := folderContents(t); !slices.Equal(after, before) {
			t.Fatalf("lgos-sim %s changed files:\n%v\n%v", line, before, after)
		}
	}
	run(t, "mine", "mine/scenario.yaml") // an input may lie in --out under another name
}

// TestUncreatableOutputIsRefused uses a deleted working directory, in which not even root can create files.
func TestUncreatableOutputIsRefused(t *testing.T) {
	dir := t.TempDir()
	t.Chdir(dir)
	if err := os.Remove(dir); err != nil {
		t.Fatal(err)
	}
	if code, out, errs := command(t, "run", "calm-day"); code != exitUsage || out != "" || !strings.Contains(errs, "cannot write") {
		t.Errorf("exit %d, %q %q", code, out, errs)
	}
}

func TestShrinkingAShrunkPlanKeepsIt(t *testing.T) {
	dir := t.TempDir()
	run(t, dir, "calm-day")
	input := filepath.Join(dir, shrunkName)
	if err := os.Rename(filepath.Join(dir, "plan.yaml"), input); err != nil {
		t.Fatal(err)
	}
	cmd := newShrink()
	if err := shrinkOutputs(cmd, []string{input}); err != nil || cmd.Flag("out").Value.String() != filepath.Join(dir, reshrunkName) {
		t.Errorf("--out is %q (%v), want %s", cmd.Flag("out").Value, err, reshrunkName)
	}
}
