package mutantcheck

import (
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"
)

// defence is an entry of a list in checkers/mutants/defences.
type defence struct {
	Defence  string   `yaml:"defence"`
	File     string   `yaml:"file"`
	Mutants  []string `yaml:"mutants"`
	Untested string   `yaml:"untested"`
	Test     string   `yaml:"test"`
}

// TestDefences checks that each listed defence has either mutants or a reason why it has none, and that the files,
// mutants and tests that it names exist.
func TestDefences(t *testing.T) {
	dir := filepath.Join(root, "checkers", "mutants")
	lists, err := filepath.Glob(filepath.Join(dir, "defences", "*.yaml"))
	if err != nil || len(lists) == 0 {
		t.Fatalf("%s has no lists of defences: %v", dir, err)
	}
	for _, list := range lists {
		t.Run(filepath.Base(list), func(t *testing.T) {
			var defences []defence
			if err := yaml.UnmarshalWithOptions(read(t, list), &defences, yaml.Strict()); err != nil || len(defences) == 0 {
				t.Fatalf("no defences: %v", err)
			}
			for i, d := range defences {
				if d.Defence == "" || slices.ContainsFunc(defences[:i], func(e defence) bool { return e.Defence == d.Defence }) {
					t.Errorf("entry %d: defence %q is empty or repeated", i+1, d.Defence)
				}
				if !isFile(filepath.Join(root, d.File)) {
					t.Errorf("%q: there is no file %q", d.Defence, d.File)
				}
				if (len(d.Mutants) == 0) == (d.Untested == "") {
					t.Errorf("%q: want either mutants or untested", d.Defence)
				}
				for _, name := range d.Mutants {
					if !isFile(filepath.Join(dir, name+".yaml")) {
						t.Errorf("%q: there is no mutant %q", d.Defence, name)
					}
				}
				if d.Test != "" && !d.testExists(t) {
					t.Errorf("%q: there is no test %q; write TestName for the package of %s, or folder.TestName", d.Defence, d.Test, d.File)
				}
			}
		})
	}
}

func isFile(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.Mode().IsRegular()
}

// testExists reports whether the test function is declared in the named folder, by default that of the defence's file.
func (d *defence) testExists(t *testing.T) bool {
	folder, name, qualified := strings.Cut(d.Test, ".")
	if !qualified {
		folder, name = path.Dir(d.File), d.Test
	}
	files, err := filepath.Glob(filepath.Join(root, folder, "*_test.go"))
	if err != nil {
		t.Fatal(err)
	}
	return slices.ContainsFunc(files, func(file string) bool { return strings.Contains(string(read(t, file)), "\nfunc "+name+"(") })
}
