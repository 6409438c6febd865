//go:build !js && !wasip1

package goworkload

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// TestGoWorkloadKillsMutants repeats the trials in one build that has all their mutants.
func TestGoWorkloadKillsMutants(t *testing.T) {
	slow.Skip(t)
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	root, err := filepath.Abs("../../..")
	must(err)
	dir, overlay := t.TempDir(), map[string]string{}
	for _, c := range trials {
		var m struct{ File, Find, Replace string }
		text, err := os.ReadFile(filepath.Join(root, "checkers/mutants", c.mutant+".yaml"))
		must(err)
		must(yaml.Unmarshal(text, &m))
		file := filepath.Join(root, m.File)
		source, err := os.ReadFile(file)
		must(err)
		overlay[file] = filepath.Join(dir, c.mutant+".go")
		must(os.WriteFile(overlay[file], []byte(strings.Replace(string(source), m.Find, m.Replace, 1)), 0o600))
	}
	text, err := json.Marshal(map[string]any{"Replace": overlay})
	must(err)
	file := filepath.Join(dir, "overlay.json")
	must(os.WriteFile(file, text, 0o600))
	out, err := exec.Command("go", "test", "-vet=off", "-overlay", file, "-run", "^TestUndeclaredClientGetsEveryChecker$", "-v", ".", "-mutated").CombinedOutput()
	if err != nil || !strings.Contains(string(out), "--- PASS") {
		t.Fatalf("with the mutants (%v):\n%s", err, out)
	}
}
