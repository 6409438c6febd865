package gobuild

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"
	"sync"
)

// buildCache keeps a removal from Go's build cache apart from builds, since two mutants may make the same edit.
var buildCache sync.RWMutex

// discardCompiled removes from Go's build cache what a build with edits has compiled and the same build without them has not.
// No other build can use it, and Go would keep it for days: tens of megabytes for each mutant. Each argument holds the flags and
// the package of one build.
func (w *Builder) discardCompiled(edited, unedited []string) error {
	own, err := w.compiledPackages(edited)
	if err != nil {
		return err
	}
	shared, err := w.compiledPackages(unedited)
	if err != nil {
		return err
	}
	buildCache.Lock()
	defer buildCache.Unlock()
	for _, file := range own {
		if slices.Contains(shared, file) {
			continue
		}
		if err := os.Remove(file); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}

// compiledPackages returns the files of the build cache that hold the packages of a build.
func (w *Builder) compiledPackages(args []string) ([]string, error) {
	buildCache.RLock()
	defer buildCache.RUnlock()
	out, err := w.GoCommand(append([]string{"list", "-e", "-deps", "-export", "-f", "{{.Export}}"}, args...)...).Output()
	if err != nil {
		return nil, fmt.Errorf("listing the packages of a mutant: %w", err)
	}
	return strings.FieldsFunc(string(out), func(r rune) bool { return r == '\n' }), nil
}
