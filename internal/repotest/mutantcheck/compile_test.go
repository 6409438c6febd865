package mutantcheck

import (
	"errors"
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

	"github.com/lifegraph-os/lgos-sim/internal/input/conformance"
)

const (
	root   = "../../.."
	module = "github.com/lifegraph-os/lgos-sim/"
)

// edit is the part of a mutant that changes the source.
type edit struct {
	name    string
	File    string `yaml:"file"`
	Find    string `yaml:"find"`
	Replace string `yaml:"replace"`
	Also    []edit `yaml:"also"` // each must compile on its own

	Property string `yaml:"property"`
}

// TestMutantsCompile has one subtest for each package that mutants edit, so that -run can pick one. Every edit must
// apply and type-check.
func TestMutantsCompile(t *testing.T) {
	byFolder := map[string][]edit{}
	for _, e := range readEdits(t) {
		byFolder[path.Dir(e.File)] = append(byFolder[path.Dir(e.File)], e)
	}
	folders := slices.Sorted(maps.Keys(byFolder))
	listed := loadAll(t, folders)
	for _, folder := range folders {
		t.Run(strings.ReplaceAll(folder, "/", "."), func(t *testing.T) {
			t.Parallel()
			p := parse(t, listed[folder])
			for _, e := range byFolder[folder] {
				source := string(read(t, filepath.Join(root, e.File)))
				if n := strings.Count(source, e.Find); n != 1 {
					t.Errorf("%s: find occurs %d times in %s, want once", e.name, n, e.File)
				} else if path.Ext(e.File) == ".go" {
					if err := p.check(e, source); err != nil {
						t.Errorf("%s: %v", e.name, err)
					}
				}
			}
		})
	}
}

// TestBrokenEditsAreFound also breaks a file other than the edited one, which only the full check can see.
func TestBrokenEditsAreFound(t *testing.T) {
	const folder = "internal/repotest/mutantcheck/testdata/sample"
	p := parse(t, loadAll(t, []string{folder})[folder])
	source := string(read(t, filepath.Join(root, folder, "edited.go")))
	for _, c := range []struct{ find, replace, want string }{
		{"2 * n", "3 * n", ""},
		{"2 * n", "2 * m", "undefined: m"},
		{"2 * n", "quadruple()", "not enough arguments"},
		{"strconv.Itoa(n)", `"n"`, "imported and not used"},
		{"double(n int)", "double(n, m int)", "other.go"},
		{"2 * n", "2 * n }\nfunc quadruple() int { return 4", "redeclared"},
	} {
		err := p.check(edit{File: "edited.go", Find: c.find, Replace: c.replace}, source)
		if (err == nil) != (c.want == "") || err != nil && !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q in place of %q: want the error %q, got %v", c.replace, c.find, c.want, err)
		}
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
		if conformance.WhyWaived(e.Property) != "" { // it is retired, and its mechanism may be gone
			continue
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
	outlines map[string]*ast.File // the files without the bodies of their functions
	importer types.Importer
}

// loadAll lists the packages of the folders and has them compiled, in one call of the go command.
func loadAll(t *testing.T, folders []string) map[string]*packages.Package {
	var patterns []string
	for _, folder := range folders {
		patterns = append(patterns, "./"+folder)
	}
	mode := packages.NeedName | packages.NeedFiles | packages.NeedImports | packages.NeedDeps | packages.NeedExportFile
	list, err := packages.Load(&packages.Config{Dir: root, Mode: mode}, patterns...)
	if err != nil || packages.PrintErrors(list) > 0 {
		t.Fatalf("cannot load the packages that mutants edit: %v", err)
	}
	byFolder := map[string]*packages.Package{}
	for _, p := range list {
		byFolder[strings.TrimPrefix(p.PkgPath, module)] = p
	}
	return byFolder
}

func parse(t *testing.T, listed *packages.Package) *parsed {
	p := &parsed{Package: listed, fset: token.NewFileSet(), files: map[string]*ast.File{}, outlines: map[string]*ast.File{}}
	p.importer = importer.ForCompiler(p.fset, "gc", p.exportData)
	for _, file := range p.GoFiles {
		tree, err := parser.ParseFile(p.fset, file, read(t, file), parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		p.files[filepath.Base(file)] = tree
		p.outlines[filepath.Base(file)] = withoutBodies(tree)
	}
	return p
}

// withoutBodies returns a copy of a file whose functions have no bodies.
func withoutBodies(file *ast.File) *ast.File {
	outline := *file
	outline.Decls = slices.Clone(file.Decls)
	for i, declaration := range outline.Decls {
		if function, ok := declaration.(*ast.FuncDecl); ok {
			header := *function
			header.Body = nil
			outline.Decls[i] = &header
		}
	}
	return &outline
}

// check type-checks the package with an edit applied to the source of its file. An edit within the body of a function cannot
// break other files, so their bodies are then left out, and so are the errors that this causes, such as unused imports.
func (p *parsed) check(e edit, source string) error {
	name := path.Base(e.File)
	edited, err := parser.ParseFile(p.fset, name, strings.Replace(source, e.Find, e.Replace, 1), parser.SkipObjectResolution)
	if err != nil {
		return err
	}
	start := strings.Index(source, e.Find)
	local := isInBody(p.files[name], start, start+len(e.Find)) && isInBody(edited, start, start+len(e.Replace))
	files := maps.Clone(p.files)
	if local {
		files = maps.Clone(p.outlines)
	}
	files[name] = edited

	var errs []error
	config := types.Config{Importer: p.importer, Error: func(err error) {
		at := err.(types.Error).Pos
		if !local || edited.FileStart <= at && at <= edited.FileEnd {
			errs = append(errs, err)
		}
	}}
	_, _ = config.Check(p.PkgPath, p.fset, slices.Collect(maps.Values(files)), nil) // config.Error has seen its error
	return errors.Join(errs...)
}

// isInBody reports whether a range of offsets lies between the braces of one function. The file is nil if build tags exclude it.
func isInBody(file *ast.File, start, end int) bool {
	return file != nil && slices.ContainsFunc(file.Decls, func(declaration ast.Decl) bool {
		function, ok := declaration.(*ast.FuncDecl)
		if !ok || function.Body == nil {
			return false
		}
		return function.Body.Lbrace < file.FileStart+token.Pos(start) && file.FileStart+token.Pos(end) <= function.Body.Rbrace
	})
}

// exportData opens what the compiler wrote about an imported package.
func (p *parsed) exportData(importPath string) (io.ReadCloser, error) {
	dependency := p.Imports[importPath]
	if dependency == nil {
		return nil, os.ErrNotExist
	}
	return os.Open(dependency.ExportFile)
}
