package mutants

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"go/importer"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/text/filename"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// sourcePackage is a parsed package to mutate.
type sourcePackage struct {
	dir   string // relative to the module, with slashes
	path  string // import path
	fset  *token.FileSet
	trees []*ast.File
	sites []syntaxSite
	types types.Config
}

// open parses a package of the module as built without cgo, and compiles its imports.
func (w *mutantBuilder) open(dir string) (*sourcePackage, error) {
	p := &sourcePackage{dir: path.Clean(filepath.ToSlash(dir)), fset: token.NewFileSet()}
	if !filepath.IsLocal(dir) {
		return nil, fmt.Errorf("package %q: name a folder within the module, such as node/op", dir)
	}
	files, _ := filename.Glob(filepath.Join(w.Root, filepath.FromSlash(p.dir)), "*.go")
	if len(files) == 0 {
		return nil, fmt.Errorf("package %q: there are no Go files in %s of the module", dir, p.dir)
	}
	cmd := w.GoCommand("list", "-export", "-deps", "-json=ImportPath,Export,GoFiles", "./"+p.dir)
	out, err := cmd.Output()
	if err != nil {
		var failed *exec.ExitError
		if errors.As(err, &failed) {
			err = errors.New(strings.TrimSpace(string(failed.Stderr)))
		}
		return nil, fmt.Errorf("package %s: %w", p.dir, err)
	}
	exports := map[string]string{}
	type listed struct {
		ImportPath, Export string
		GoFiles            []string
	}
	var last listed
	for d := json.NewDecoder(bytes.NewReader(out)); d.More(); {
		var next listed
		if err := d.Decode(&next); err != nil {
			return nil, fmt.Errorf("go list: %w", err)
		}
		exports[next.ImportPath], last = next.Export, next
	}
	p.path = last.ImportPath // dependencies come first
	for _, f := range last.GoFiles {
		tree, list, err := findSites(p.fset, w.Root, path.Join(p.dir, f))
		if err != nil {
			return nil, err
		}
		p.trees, p.sites = append(p.trees, tree), append(p.sites, list...)
	}
	p.types.Importer = importer.ForCompiler(p.fset, "gc", func(name string) (io.ReadCloser, error) {
		return os.Open(exports[name])
	})
	return p, nil
}

// compiles reports whether the package type-checks with the edit.
func (p *sourcePackage) compiles(e syntaxSite) bool {
	was := *e.tok
	defer func() { *e.tok = was }()
	for t := token.Token(0); ; t++ {
		if t.String() == e.To {
			*e.tok = t
			break
		}
	}
	_, err := p.types.Check(p.path, p.fset, p.trees, nil)
	return err == nil
}

// sample returns up to n sites that compile, ordered by position. The same seed and sources give the same sites, and a
// larger sample contains a smaller one.
func (p *sourcePackage) sample(seed uint64, n int) (some []Site) {
	for _, i := range sim.Seed(seed).Stream("mutants of " + p.dir).Perm(len(p.sites)) {
		if len(some) == n {
			break
		}
		if p.compiles(p.sites[i]) {
			some = append(some, p.sites[i].Site)
		}
	}
	slices.SortFunc(some, func(a, b Site) int {
		if a.File != b.File {
			return strings.Compare(a.File, b.File)
		}
		if a.offset != b.offset {
			return a.offset - b.offset
		}
		return strings.Compare(a.Operator, b.Operator)
	})
	return some
}
