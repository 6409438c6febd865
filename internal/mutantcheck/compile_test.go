package mutantcheck

import (
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"
	"golang.org/x/tools/go/packages"
)

const root = "../.."

// edit is the part of a mutant that changes the source.
type edit struct {
	name    string
	File    string `yaml:"file"`
	Find    string `yaml:"find"`
	Replace string `yaml:"replace"`
	Also    []edit `yaml:"also"` // each must compile on its own
}

// TestMutantsCompile has one subtest for each package that mutants edit, so that -run can pick one. Every edit must
// apply and type-check.
func TestMutantsCompile(t *testing.T) {
	byFolder := map[string][]edit{}
	for _, e := range readEdits(t) {
		byFolder[path.Dir(e.File)] = append(byFolder[path.Dir(e.File)], e)
	}
	folders := slices.Sorted(maps.Keys(byFolder))
	for _, folder := range folders {
		t.Run(strings.ReplaceAll(folder, "/", "."), func(t *testing.T) {
			t.Parallel()
			p := load(t, folder)
			for _, e := range byFolder[folder] {
				source := string(read(t, filepath.Join(root, e.File)))
				if n := strings.Count(source, e.Find); n != 1 {
					t.Errorf("%s: find occurs %d times in %s, want once", e.name, n, e.File)
				} else if path.Ext(e.File) == ".go" {
					if err := p.check(path.Base(e.File), strings.Replace(source, e.Find, e.Replace, 1)); err != nil {
						t.Errorf("%s: %v", e.name, err)
					}
				}
			}
		})
	}
}

// readEdits reads the mutants, the harmless edits, and the edits that are listed as equivalent to the source.
func readEdits(t *testing.T) []edit {
	dir := filepath.Join(root, "checkers", "mutants")
	var edits []edit
	if err := yaml.Unmarshal(read(t, filepath.Join(dir, "auto", "equivalent.yaml")), &edits); err != nil {
		t.Fatal(err)
	}
	for i := range edits {
		edits[i].name = "auto/equivalent.yaml: " + edits[i].Find
	}
	files, err := filepath.Glob(filepath.Join(dir, "*.yaml"))
	if err != nil || len(files) == 0 {
		t.Fatalf("%s has no mutants: %v", dir, err)
	}
	harmless, err := filepath.Glob(filepath.Join(dir, "harmless", "*.yaml"))
	if err != nil || len(harmless) < 5 {
		t.Fatalf("%s has fewer than five harmless edits: %v", dir, err)
	}
	for _, file := range append(files, harmless...) {
		e := edit{name: filepath.Base(file)}
		if err := yaml.Unmarshal(read(t, file), &e); err != nil {
			t.Fatalf("%s: %v", file, err)
		}
		edits = append(edits, e)
		for _, also := range e.Also {
			also.name = e.name
			edits = append(edits, also)
		}
	}
	return edits
}

func read(t *testing.T, file string) []byte {
	t.Helper()
	b, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// parsed is a package's syntax, with what it takes to type-check it again.
type parsed struct {
	*packages.Package
	fset     *token.FileSet
	files    map[string]*ast.File
	importer types.Importer
}

func load(t *testing.T, folder string) *parsed {
	mode := packages.NeedName | packages.NeedFiles | packages.NeedImports | packages.NeedDeps | packages.NeedExportFile
	list, err := packages.Load(&packages.Config{Dir: root, Mode: mode}, "./"+folder)
	if err != nil || packages.PrintErrors(list) > 0 {
		t.Fatalf("cannot load %s: %v", folder, err)
	}
	p := &parsed{Package: list[0], fset: token.NewFileSet(), files: map[string]*ast.File{}}
	p.importer = importer.ForCompiler(p.fset, "gc", p.exportData)
	for _, file := range p.GoFiles {
		if p.files[filepath.Base(file)], err = parser.ParseFile(p.fset, file, read(t, file), parser.SkipObjectResolution); err != nil {
			t.Fatal(err)
		}
	}
	return p
}

// check type-checks the package with one file replaced.
func (p *parsed) check(name, source string) error {
	files := maps.Clone(p.files)
	var err error
	if files[name], err = parser.ParseFile(p.fset, name, source, parser.SkipObjectResolution); err != nil {
		return err
	}
	_, err = (&types.Config{Importer: p.importer}).Check(p.PkgPath, p.fset, slices.Collect(maps.Values(files)), nil)
	return err
}

// exportData opens what the compiler wrote about an imported package.
func (p *parsed) exportData(importPath string) (io.ReadCloser, error) {
	dependency := p.Imports[importPath]
	if dependency == nil {
		return nil, os.ErrNotExist
	}
	return os.Open(dependency.ExportFile)
}
