package search

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"
)

// buildCache keeps a removal from Go's build cache apart from builds, since two mutants may make the same edit.
var buildCache sync.RWMutex

// listedPackage is a package as go list describes it.
type listedPackage struct {
	ImportPath string
	Dir        string
	Imports    []string
	Export     string // its compiled form, in the build cache
}

// discardCompiled removes the edited packages of a build, and those that depend on them, from Go's build cache. No other build
// can use them, and Go would keep them for days: tens of megabytes for each mutant. args are the build's flags and package.
func (w *mutantBuilder) discardCompiled(files map[string][]byte, args []string) error {
	buildCache.RLock()
	out, err := w.goCommand(append([]string{"list", "-deps", "-export", "-json=ImportPath,Dir,Imports,Export"}, args...)...).Output()
	buildCache.RUnlock()
	if err != nil {
		return fmt.Errorf("listing the packages of a mutant: %w", err)
	}
	editedDirs := map[string]bool{}
	for name := range files {
		editedDirs[filepath.Dir(filepath.Join(w.root, filepath.FromSlash(name)))] = true
	}
	buildCache.Lock()
	defer buildCache.Unlock()
	affected := map[string]bool{}
	for packages := json.NewDecoder(bytes.NewReader(out)); packages.More(); { // a package follows its imports
		var p listedPackage
		if err := packages.Decode(&p); err != nil {
			return fmt.Errorf("listing the packages of a mutant: %w", err)
		}
		if !editedDirs[p.Dir] && !slices.ContainsFunc(p.Imports, func(path string) bool { return affected[path] }) {
			continue
		}
		affected[p.ImportPath] = true
		if err := os.Remove(p.Export); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}
