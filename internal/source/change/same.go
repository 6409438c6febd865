package change

import (
	"bytes"
	"context"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"golang.org/x/mod/modfile"
)

// CloneAround returns the top folder of the source of lgos-sim that a folder is in, or "". A repository of its own inside that
// source is not a part of it.
func CloneAround(dir string) string {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return ""
	}
	for {
		text, _ := os.ReadFile(filepath.Join(dir, moduleFile)) // most folders have none
		if modfile.ModulePath(text) == Module {
			return dir
		}
		_, err := os.Lstat(filepath.Join(dir, ".git"))
		isRepository := err == nil
		if isRepository || dir == filepath.Dir(dir) {
			return ""
		}
		dir = filepath.Dir(dir)
	}
}

// ReadFS is Read for a copy of the module's files.
func ReadFS(module fs.FS) (Sources, error) { return readNode(folderTree{module}) }

// ReadCommit is Read for a commit. The result is empty if the commit has nothing of the module.
func ReadCommit(ctx context.Context, root, commit string) (Sources, error) {
	return readNode(commitTree{ctx, root, commit})
}

// Differing returns the sorted names of the files that only one of two versions has, or that have another text in each.
func Differing(a, b Sources) []string {
	both := Sources{}
	maps.Copy(both, a)
	maps.Copy(both, b)
	return slices.DeleteFunc(slices.Sorted(maps.Keys(both)), func(name string) bool {
		_, inA := a[name]
		_, inB := b[name]
		return inA && inB && SameText(a[name], b[name])
	})
}

// SameText reports whether two texts differ at most in their line ends, which git may convert in a checkout.
func SameText(a, b []byte) bool {
	unix := func(text []byte) []byte { return bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n")) }
	return bytes.Equal(a, b) || bytes.Equal(unix(a), unix(b))
}
