package mutants

import (
	"fmt"
	"go/parser"
	"go/token"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/source/change"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

func TestMutantAsCommitHasProbesOnlyInItsCopy(t *testing.T) {
	const source = "package node\n\nfunc f(n int) int {\n\tif n > 1 {\n\t\treturn 1\n\t}\n\treturn 0\n}\n"
	root := t.TempDir()
	err := os.Mkdir(filepath.Join(root, "node"), 0o755)
	if err == nil {
		err = os.WriteFile(filepath.Join(root, "node", "f.go"), []byte(source), 0o644)
	}
	if err != nil {
		t.Fatal(err)
	}
	m := Mutant{Name: "m", File: "node/f.go", Find: "n > 1", Replace: "n > 2"}
	c, variants, err := m.asCommit(root, change.NewChecker(change.Sources{}, func(args ...string) *exec.Cmd { return exec.Command("go", args...) }))
	if err != nil || len(c.Blocks) != 6 || len(variants) != 1 {
		t.Fatalf("want the statement, its branch, and both outcomes of the condition and of the comparison in one function, got %+v and %+v (%v)", c, variants, err)
	}
	files, err := switchedFiles(root, variants)
	if err != nil {
		t.Fatal(err)
	}
	text := string(files["node/f.go"])
	tree, err := parser.ParseFile(token.NewFileSet(), "f.go", text, 0)
	if err != nil || len(tree.Imports) != 2 {
		t.Fatalf("want the imports of the switch and the probes (%v):\n%s", err, text)
	}
	switched, original, _ := strings.Cut(text, "/*line f.go:")
	if strings.Count(switched, "lgosProbe.Reach") != 2 || !strings.Contains(switched, "return bool(n > 1)") || strings.Contains(original, "lgosProbe") {
		t.Errorf("want all probes in the switched copy:\n%s", text)
	}
}

func TestSampleOfMutantsSurvivesAdditions(t *testing.T) {
	sample := func(mutants int, seed uint64) (names []string) {
		var list []Mutant
		for i := range mutants {
			list = append(list, Mutant{Name: fmt.Sprint(i)})
		}
		for _, m := range sampleMutants(list, GeneratedOptions{Sample: 10, Seed: seed}) {
			names = append(names, m.Name)
		}
		return names
	}
	first := sample(100, 1)
	displaced := slices.DeleteFunc(sample(101, 1), func(name string) bool { return slices.Contains(first, name) })
	if len(first) != 10 || len(displaced) > 1 || slices.Equal(first, sample(100, 2)) || len(sample(4, 1)) != 4 {
		t.Errorf("the sample is %v, and a further mutant adds %v", first, displaced)
	}
}

func TestDirectedSearchDecidesTheScore(t *testing.T) {
	killed, survived := GeneratedFate{Status: Killed}, GeneratedFate{Status: Survived}
	r := &GeneratedReport{Required: 100, Mutants: []GeneratedFate{survived, killed}, Directed: []GeneratedFate{killed, killed}}
	if r.ExitCode() != 0 || !strings.Contains(r.Text(), "survivors: 1 of undirected sweeps, 0 of directed searches") {
		t.Errorf("exit code %d:\n%s", r.ExitCode(), r.Text())
	}
	r.Mutants[0].Status = Undone
	if r.ExitCode() != 1 {
		t.Error("a mutant that could not be tested passes")
	}
}

// TestMutantsAsCommits has a bug that most runs show, and one that needs a rollout with a key rotation.
func TestMutantsAsCommits(t *testing.T) {
	slow.Skip(t)
	dir := t.TempDir()
	for name, edit := range map[string]MutantEdit{
		"common": {"node/replica/replica.go", "if len(p.from) < r.cfg.Receipts {", "if len(p.from)+1 < r.cfg.Receipts {"},
		"rare":   {"node/launcher/manifest.go", "return v.rotations > o.rotations ||", "return v.rotations > o.rotations+9 ||"},
	} {
		text := fmt.Sprintf("file: %s\nfind: %q\nreplace: %q\nabout: A bug.\nscenario: calm-day\ncaught_by: durability\nsilent: [policy]\n", edit.File, edit.Find, edit.Replace)
		err := os.WriteFile(filepath.Join(dir, name+".yaml"), []byte(text), 0o644)
		if err != nil {
			t.Fatal(err)
		}
	}
	const limit = 20 * time.Second
	r, err := GeneratedMutants(dir, Options{Context: t.Context()}, GeneratedOptions{Runs: 1000, Seed: 1, CPU: limit, Directed: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Log(r.Text())
	if r.Mutants[0].Status != Killed || r.Directed[0].Status != Killed {
		t.Error("want the common bug killed by both searches")
	}
	for _, f := range []GeneratedFate{r.Mutants[1], r.Directed[1]} {
		ranOut := f.Status == Survived && time.Duration(f.CPU) >= limit*9/10
		if f.Status != Killed && !ranOut || time.Duration(f.CPU) > limit*3/2 {
			t.Errorf("want a kill, or an end at the limit of CPU time: %+v", f)
		}
	}
}
