// Package release is the release guard: it checks that what a released commit offered still works. Only tests import it.
//
// Each release has a folder in testdata, written by scripts/snapshot-release.sh. The script compiles this package against
// the released source, so the package may use only API that the newest release has.
package release

import (
	"fmt"
	"os"
	"path/filepath"
)

// Entries of a release's folder.
const (
	APIFile      = "api.go.txt"      // the exported Go API; see package api
	NamesFile    = "names.txt"       // commands, flags, keys and exit codes; see Names
	FilesDir     = "files"           // files that the released build wrote
	ContentsFile = "contents.txt.gz" // what the released build read from those files; see Contents
)

// Folders lists the folders of all releases, given the root of the module. Finding none is an error.
func Folders(root string) ([]string, error) {
	parent := filepath.Join(root, "internal", "repotest", "release", "testdata")
	entries, err := os.ReadDir(parent)
	if err != nil {
		return nil, err
	}
	var dirs []string
	for _, e := range entries {
		if e.IsDir() {
			dirs = append(dirs, filepath.Join(parent, e.Name()))
		}
	}
	if len(dirs) == 0 {
		return nil, fmt.Errorf("%s holds no release", parent)
	}
	return dirs, nil
}
