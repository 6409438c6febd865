package main

import (
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

const tinyScenario = "nodes: 4\nduration: 8s\nwork: [{kind: chat, operations: 10}]\n"

// enterFolder writes files into a new working directory.
func enterFolder(t *testing.T, files map[string]string) {
	t.Helper()
	t.Chdir(t.TempDir())
	for name, content := range files {
		err := firstError(os.MkdirAll(filepath.Dir(name), 0o755), os.WriteFile(name, []byte(content), 0o644))
		if err != nil {
			t.Fatal(err)
		}
	}
}

func TestExpandFolders(t *testing.T) {
	enterFolder(t, map[string]string{
		"s/b.yml":            tinyScenario,
		"s/a/z.yaml":         tinyScenario + "data_folder: data\nnetwork: {file: rtt.yaml}\n",
		"s/a/data/rtt.yaml":  `{"x": {"y": 10}, "y": {"x": 10}}`,
		"s/broken.yaml":      "nodez: 3\n",
		"s/list.yaml":        "- kind: chat\n",
		"s/known.yaml":       "- {scenario: b, checker: compute}\n",
		"s/none.yaml":        "# nothing is known to fail\n[]\n",
		"s/out/plan.yaml":    "lgos-sim-plan: 1\n",
		"s/.github/ci.yml":   "on: push\n",
		"s/README.md":        "text",
		"calm-day/mine.yaml": tinyScenario,
	})
	var notes strings.Builder
	got, err := expandFolders(&notes, []string{"calm-day", "s@3"})
	if err != nil {
		t.Fatal(err)
	}
	for i := range got {
		got[i] = filepath.ToSlash(got[i])
	}
	want := []string{"calm-day", "s/a/z.yaml@3", "s/b.yml@3", "s/broken.yaml@3", "s/list.yaml@3"}
	if !slices.Equal(got, want) {
		t.Errorf("want %q, got %q", want, got)
	}
	for _, note := range []string{
		"s/a/data/rtt.yaml: data of a scenario", "s/known.yaml, s/none.yaml: a list of known failures",
		"s/out/plan.yaml: a plan", "s/.github/ci.yml: hidden", "for the folder, write ./calm-day",
	} {
		if !strings.Contains(filepath.ToSlash(notes.String()), note) {
			t.Errorf("no note %q in:\n%s", note, &notes)
		}
	}
}

func TestFolderErrors(t *testing.T) {
	enterFolder(t, map[string]string{
		"empty/notes.txt": "", "plans/p.yaml": "lgos-sim-plan: 1\n", "same/a/x.yaml": tinyScenario, "same/b/x.yaml": tinyScenario,
	})
	for dir, want := range map[string]string{"empty": "holds no scenario", "plans": "holds no scenario", "same": "both named x"} {
		_, err := expandFolders(io.Discard, []string{dir})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: want an error with %q, got %v", dir, want, err)
		}
	}
}

func TestRunAndCheckTakeFolders(t *testing.T) {
	enterFolder(t, map[string]string{"s/one.yaml": tinyScenario, "s/sub/two.yml": tinyScenario})
	if out := must(t, "check", "s"); strings.Count(out, "ok  ") != 2 {
		t.Errorf("check does not report two files:\n%s", out)
	}
	if out := must(t, "run", "s", "--device", "cpu"); !strings.Contains(out, "one@1") || !strings.Contains(out, "two@1") {
		t.Errorf("run does not report both files:\n%s", out)
	}
}
