// Package datasets locates the third-party data sets, which are not in the repository. docs/contributing/testing.md lists them.
package datasets

import (
	"os"
	"path/filepath"
)

// Folder returns the folder of the data sets. It is LGOS_DATA if that is set, or else the first that exists of
// third_party/data in the clone and shared/data beside it. The Makefile's DATA makes the same choice.
//
// provided reports whether the user has named or made such a folder. A test must then fail if a file is missing, for otherwise a
// mistyped path would silently leave it with generated data.
func Folder() (path string, provided bool) {
	if named := os.Getenv("LGOS_DATA"); named != "" {
		return named, true
	}
	root := moduleRoot()
	inClone := filepath.Join(root, "third_party", "data")
	for _, folder := range []string{inClone, filepath.Join(root, "..", "shared", "data")} {
		if exists(folder) {
			return folder, true
		}
	}
	return inClone, false
}

// moduleRoot returns the nearest folder with a go.mod, from the working directory upward. Outside a module it returns ".".
func moduleRoot() string {
	for dir := "."; ; dir = filepath.Join("..", dir) {
		if exists(filepath.Join(dir, "go.mod")) {
			return dir
		}
		abs, err := filepath.Abs(dir)
		if err != nil || abs == filepath.Dir(abs) {
			return "."
		}
	}
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
