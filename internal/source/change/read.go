package change

import (
	"errors"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path"
	"slices"
	"strings"
)

// Sources has the text of files, by their paths in the module.
type Sources map[string][]byte

const (
	nodeFolder = "node"
	moduleFile = "go.mod"
)

// IsSimulated reports whether a file is a part of the folder node that the simulator runs.
func IsSimulated(name string) bool {
	return isGoSource(name) && strings.HasPrefix(name, nodeFolder+"/") && !strings.HasPrefix(name, nodeFolder+"/browser/")
}

// isGoSource reports whether a file is compiled into its package.
func isGoSource(name string) bool {
	for _, ignoredByGo := range []string{"/testdata/", "/.", "/_"} {
		if strings.Contains(name, ignoredByGo) {
			return false
		}
	}
	return strings.HasSuffix(name, ".go") && !strings.HasSuffix(name, "_test.go")
}

// tree is one version of the module.
type tree interface {
	// read returns the wanted files at or below a path, which need not exist.
	read(top string, wanted func(name string) bool) (Sources, error)
}

// Read returns what the node is built from in a module's folder: see readNode.
func Read(root string) (Sources, error) { return readNode(folderTree{os.DirFS(root)}) }

// readNode returns the Go files of the simulated node and of the module's other packages that it imports, the files that those may
// embed, and go.mod.
func readNode(t tree) (Sources, error) {
	all := Sources{}
	type part struct {
		top    string
		wanted func(name string) bool
	}
	parts := []part{{nodeFolder, IsSimulated}, {moduleFile, func(string) bool { return true }}}
	seen := map[string]bool{}
	for ; len(parts) > 0; parts = parts[1:] {
		sources, err := t.read(parts[0].top, parts[0].wanted)
		if err != nil {
			return nil, err
		}
		maps.Copy(all, sources)
		for name, text := range sources {
			imports := importsIn(name, text)
			if slices.Contains(imports, "embed") {
				parts = append(parts, part{path.Dir(name), func(name string) bool { return !strings.HasSuffix(name, ".go") }})
			}
			for _, imported := range imports {
				folder, ours := strings.CutPrefix(imported, Module+"/")
				if !ours || seen[folder] || IsSimulated(folder+"/any.go") || !fs.ValidPath(folder) {
					continue
				}
				seen[folder] = true
				parts = append(parts, part{folder, func(name string) bool { return path.Dir(name) == folder && isGoSource(name) }})
			}
		}
	}
	return all, nil
}

// importsIn returns the paths that a Go file imports, as far as it parses.
func importsIn(name string, text []byte) (paths []string) {
	if !isGoSource(name) {
		return nil
	}
	header, _ := parser.ParseFile(token.NewFileSet(), name, text, parser.ImportsOnly)
	for _, spec := range header.Imports {
		paths = append(paths, importPath(spec))
	}
	return paths
}

// folderTree is the module as its folder has it.
type folderTree struct{ fs.FS }

func (t folderTree) read(top string, wanted func(string) bool) (Sources, error) {
	sources := Sources{}
	err := fs.WalkDir(t, top, func(name string, entry fs.DirEntry, err error) error {
		if name == top && errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		if err != nil || entry.IsDir() || !wanted(name) {
			return err
		}
		sources[name], err = fs.ReadFile(t, name)
		return err
	})
	return sources, err
}
