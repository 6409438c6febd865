package wasmnode

import (
	"crypto/sha256"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"
)

// maxCached is how many modules the cache keeps, and how many of their translations to machine code.
const maxCached = 16

// A cached module is followed by its SHA-256. A damaged one is compiled again.

func readCached(file string) (module []byte, ok bool) {
	b, err := os.ReadFile(file)
	if err != nil || len(b) < sha256.Size {
		return nil, false
	}
	module, sum := b[:len(b)-sha256.Size], b[len(b)-sha256.Size:]
	os.Chtimes(file, time.Time{}, time.Now()) // for trimCache
	return module, sha256.Sum256(module) == [sha256.Size]byte(sum)
}

// writeCached stores a module if it can. A cache that cannot be written only costs time.
func writeCached(file string, module []byte) {
	folder := filepath.Dir(file)
	if os.MkdirAll(folder, 0o755) != nil {
		return
	}
	f, err := os.CreateTemp(folder, "partial-")
	if err != nil {
		return
	}
	defer os.Remove(f.Name())
	sum := sha256.Sum256(module)
	_, err = f.Write(slices.Concat(module, sum[:]))
	if errors.Join(err, f.Close()) == nil && os.Rename(f.Name(), file) == nil {
		trimCache(folder)
	}
}

// trimCache deletes all but the maxCached newest files below a folder.
func trimCache(folder string) {
	type file struct {
		path string
		time time.Time
	}
	var files []file
	filepath.WalkDir(folder, func(path string, d fs.DirEntry, err error) error {
		if err == nil && d.Type().IsRegular() {
			if info, err := d.Info(); err == nil {
				files = append(files, file{path, info.ModTime()})
			}
		}
		return nil
	})
	slices.SortFunc(files, func(a, b file) int { return b.time.Compare(a.time) })
	for _, f := range files[min(len(files), maxCached):] {
		os.Remove(f.path)
	}
}
