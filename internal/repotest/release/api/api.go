// Package api takes a snapshot of the Go names that a module's manual shows, and compares it with the module's later source, by
// golang.org/x/exp/apidiff.
//
// A snapshot is Go source: one package that declares the names of all importable packages, so that op.Key of
// node/op becomes Node_op__Key. It has two advantages over the export data that cmd/apidiff stores:
//   - Every later Go release can read it.
//   - apidiff accepts a type that moved and left an alias only within one package. Here the whole module is one package.
package api

import (
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/packages"
)

// Module is the type information of a module's current source.
type Module struct {
	path   string
	public []*types.Package          // importable from other modules, sorted by path
	loaded map[string]*types.Package // by import path
}

// Load reads the types of the module in dir from the Go build cache, along with the packages that the given sources import.
func Load(dir string, sources ...[]byte) (*Module, error) {
	patterns := []string{"./..."}
	for _, s := range sources {
		paths, err := importsOf(s)
		if err != nil {
			return nil, err
		}
		patterns = append(patterns, paths...)
	}
	list, err := loadPackages(dir, nil, patterns...)
	if err != nil {
		return nil, err
	}
	m := &Module{loaded: map[string]*types.Package{"unsafe": types.Unsafe}}
	for _, p := range list {
		m.remember(p.Types)
		if p.Module == nil || !p.Module.Main || len(p.GoFiles) == 0 {
			continue
		}
		m.path = p.Module.Path
		if p.Name == "main" || isInternal(p.PkgPath) {
			continue
		}
		if slices.ContainsFunc(p.IgnoredFiles, isForWASI) { // the package of agents, whose functions exist only there
			forWASI, err := loadPackages(dir, wasi, p.PkgPath)
			if err != nil {
				return nil, err
			}
			p = forWASI[0]
			m.loaded[p.PkgPath] = p.Types
		}
		m.public = append(m.public, p.Types)
	}
	if len(m.public) == 0 {
		return nil, fmt.Errorf("%s has no importable package", dir)
	}
	slices.SortFunc(m.public, func(a, b *types.Package) int { return strings.Compare(a.Path(), b.Path()) })
	return m, nil
}

// wasi is the environment in which Go compiles an agent.
var wasi = []string{"GOOS=wasip1", "GOARCH=wasm"}

func isForWASI(file string) bool { return strings.HasSuffix(file, "_wasip1.go") }

func loadPackages(dir string, env []string, patterns ...string) ([]*packages.Package, error) {
	mode := packages.NeedName | packages.NeedFiles | packages.NeedTypes | packages.NeedModule
	list, err := packages.Load(&packages.Config{Dir: dir, Env: append(os.Environ(), env...), Mode: mode}, patterns...)
	for _, p := range list {
		for _, e := range p.Errors {
			err = errors.Join(err, e)
		}
		if p.Module == nil || !p.Module.Main {
			continue
		}
		// go test reuses a cached result unless a file that the test process itself looked at has changed. The go
		// command that packages.Load starts does not count.
		for _, file := range p.GoFiles {
			_, e := os.Stat(file)
			err = errors.Join(err, e)
		}
	}
	return list, err
}

func (m *Module) remember(p *types.Package) {
	if p == nil || m.loaded[p.Path()] != nil {
		return
	}
	m.loaded[p.Path()] = p
	for _, imported := range p.Imports() {
		m.remember(imported)
	}
}

func isInternal(path string) bool { return slices.Contains(strings.Split(path, "/"), "internal") }

func importsOf(source []byte) (paths []string, err error) {
	file, err := parser.ParseFile(token.NewFileSet(), "source", source, parser.ImportsOnly)
	if err != nil {
		return nil, err
	}
	for _, spec := range file.Imports {
		path, _ := strconv.Unquote(spec.Path.Value) // the parser has checked it
		paths = append(paths, path)
	}
	return paths, nil
}

// Breaks lists the changes since a snapshot that can break a program written against it. The snapshot must have been
// passed to Load.
func (m *Module) Breaks(snapshot []byte) ([]string, error) {
	before, err := m.check("the stored snapshot", snapshot)
	if err != nil {
		return nil, err
	}
	after, err := m.check("the current API", m.flatten(m.exported(), everyMember))
	if err != nil {
		return nil, err
	}
	var breaks []string
	for _, c := range apidiff.Changes(before, after).Changes {
		if !c.Compatible {
			breaks = append(breaks, unflatten(c.Message))
		}
	}
	slices.Sort(breaks)
	return slices.Compact(breaks), nil
}

// check type-checks a snapshot.
func (m *Module) check(name string, snapshot []byte) (*types.Package, error) {
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, name, snapshot, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	config := types.Config{Importer: m, IgnoreFuncBodies: true}
	return config.Check("api", fset, []*ast.File{file}, nil)
}

// Import implements types.Importer.
func (m *Module) Import(path string) (*types.Package, error) {
	p := m.loaded[path]
	if p == nil {
		return nil, fmt.Errorf("package %s was not loaded", path)
	}
	p.MarkComplete() // an indirect import holds only the names that the module uses, and a snapshot needs no others
	return p, nil
}
