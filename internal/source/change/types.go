package change

import (
	"bytes"
	"errors"
	"fmt"
	"go/ast"
	"go/build"
	"go/importer"
	"go/token"
	"go/types"
	"io"
	"maps"
	"os"
	"os/exec"
	"path"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/source/change/purity"
)

// probePackage is the path of the package that probes call.
const probePackage = Module + "/internal/source/change/probe"

// Checker checks the types of versions of the node. They share the packages that they have in common with the node that it was
// made for, so one Checker serves many mutants. It is not safe for concurrent use.
type Checker struct {
	set       *token.FileSet
	libraries types.Importer
	base      *version
}

// NewChecker returns a Checker for a node. goCommand runs the go command in its module, to compile the libraries that the node imports.
func NewChecker(node Sources, goCommand func(args ...string) *exec.Cmd) *Checker {
	k := &Checker{set: token.NewFileSet()}
	k.base = &version{checker: k, sources: node, packages: map[string]*checkedPackage{}}
	exports := exportFiles{goCommand: goCommand, wanted: []string{probePackage}, files: map[string]string{}}
	for name, text := range node {
		exports.wanted = append(exports.wanted, slices.DeleteFunc(importsIn(name, text), isOurs)...)
	}
	k.libraries = importer.ForCompiler(k.set, "gc", exports.open)
	return k
}

func isOurs(importPath string) bool { return strings.HasPrefix(importPath, Module+"/") }

// exportFiles finds the compiler's descriptions of packages.
type exportFiles struct {
	goCommand func(args ...string) *exec.Cmd
	wanted    []string // the packages to ask for with the next one, since one call of the go command is much faster than many
	files     map[string]string
}

func (x *exportFiles) open(importPath string) (io.ReadCloser, error) {
	if _, listed := x.files[importPath]; !listed {
		paths := slices.Compact(slices.Sorted(slices.Values(append(x.wanted, importPath))))
		out, err := x.goCommand(append([]string{"list", "-e", "-export", "-f", "{{.ImportPath}} {{.Export}}", "--"}, paths...)...).Output()
		if err != nil {
			return nil, fmt.Errorf("go list: %w", err)
		}
		x.wanted = nil
		for line := range strings.Lines(string(out)) {
			name, file, _ := strings.Cut(strings.TrimSpace(line), " ")
			x.files[name] = file
		}
	}
	return os.Open(x.files[importPath])
}

// version is one version of the node, whose packages are checked when they are needed.
type version struct {
	checker  *Checker
	sources  Sources
	packages map[string]*checkedPackage // by folder; nil while it is being checked
}

// checkedPackage is a package of the module with its types.
type checkedPackage struct {
	files     []*file
	types     *types.Package
	info      *types.Info
	functions map[*types.Func]*ast.FuncDecl
	errors    []types.Error
}

// versionWith returns the Checker's node with some files in place of others.
func (k *Checker) versionWith(files, replaced Sources) *version {
	sources := maps.Clone(k.base.sources)
	maps.DeleteFunc(sources, func(name string, _ []byte) bool { _, gone := replaced[name]; return gone })
	maps.Copy(sources, files)
	return &version{checker: k, sources: sources, packages: map[string]*checkedPackage{}}
}

// filesIn returns the files of a package, as far as their build constraints hold here.
func (v *version) filesIn(folder string) Sources {
	target := build.Default
	target.JoinPath = path.Join
	target.OpenFile = func(name string) (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(v.sources[name])), nil }
	files := Sources{}
	for name, text := range v.sources {
		if path.Dir(name) != folder || !isGoSource(name) {
			continue
		}
		if built, err := target.MatchFile(folder, path.Base(name)); built || err != nil {
			files[name] = text
		}
	}
	return files
}

// load returns a package, or the first of its errors.
func (v *version) load(folder string) (*checkedPackage, error) {
	p, begun := v.packages[folder]
	if !begun {
		v.packages[folder] = nil
		var err error
		p, err = v.checkOrShare(folder)
		if err != nil {
			delete(v.packages, folder)
			return nil, err
		}
		v.packages[folder] = p
	}
	switch {
	case p == nil:
		return nil, fmt.Errorf("%s imports itself", folder)
	case len(p.errors) > 0:
		return nil, p.errors[0]
	}
	return p, nil
}

func (v *version) checkOrShare(folder string) (*checkedPackage, error) {
	files, base := v.filesIn(folder), v.checker.base
	shared := v != base && maps.EqualFunc(files, base.filesIn(folder), bytes.Equal)
	for name, text := range files {
		for _, imported := range importsIn(name, text) {
			if shared && isOurs(imported) {
				other := strings.TrimPrefix(imported, Module+"/")
				p, err := v.load(other)
				shared = err == nil && p == base.packages[other]
			}
		}
	}
	if shared {
		return base.load(folder)
	}
	return v.check(folder, files)
}

// check checks some files as a package of this version, which does not keep the result.
func (v *version) check(folder string, files Sources) (*checkedPackage, error) {
	if len(files) == 0 {
		return nil, errors.New(folder + " has no Go files")
	}
	p := &checkedPackage{functions: map[*types.Func]*ast.FuncDecl{}, info: &types.Info{
		Types: map[ast.Expr]types.TypeAndValue{}, Selections: map[*ast.SelectorExpr]*types.Selection{},
		Defs: map[*ast.Ident]types.Object{}, Uses: map[*ast.Ident]types.Object{},
	}}
	var trees []*ast.File
	for _, name := range slices.Sorted(maps.Keys(files)) {
		parsed, err := parseIn(v.checker.set, name, files[name])
		if err != nil {
			return nil, err
		}
		p.files, trees = append(p.files, parsed), append(trees, parsed.tree)
	}
	config := types.Config{Importer: v, Error: func(err error) { p.errors = append(p.errors, err.(types.Error)) }}
	p.types, _ = config.Check(Module+"/"+folder, v.checker.set, trees, p.info) // the errors are in p
	for _, f := range p.files {
		for _, d := range f.declarations {
			if declared, ok := d.node.(*ast.FuncDecl); ok {
				function, _ := p.info.Defs[declared.Name].(*types.Func)
				p.functions[function] = declared
			}
		}
	}
	return p, nil
}

// Import implements types.Importer.
func (v *version) Import(importPath string) (*types.Package, error) {
	if !isOurs(importPath) || importPath == probePackage {
		return v.checker.libraries.Import(importPath)
	}
	p, err := v.load(strings.TrimPrefix(importPath, Module+"/"))
	if err != nil {
		return nil, err
	}
	return p.types, nil
}

// purityIn returns an analysis for a package that was checked in this version.
func (v *version) purityIn(own *checkedPackage) *purity.Analysis {
	return &purity.Analysis{Instrumentation: probePackage, SourceOf: func(function *types.Func) (purity.Source, bool) {
		p := own
		if function.Pkg() != nil && function.Pkg() != own.types {
			folder := strings.TrimPrefix(function.Pkg().Path(), Module+"/")
			p = v.packages[folder]
		}
		if p == nil || p.functions[function] == nil {
			return purity.Source{}, false
		}
		return purity.Source{Declaration: p.functions[function], Info: p.info}, true
	}}
}
