package wasmnode

import (
	"bytes"
	"cmp"
	"encoding/hex"
	"fmt"
	"os"
	"path/filepath"
	"sync"
)

// Options says how to open a build.
type Options struct {
	Folder string // to which files and folders are relative
	SHA256 string // the hash that the module must have; empty means any
}

// Notice receives a line before the Go compiler runs. A command may set it before it opens a build.
var Notice = func(string) {}

// Source returns the name by which Open finds the build again, in any folder and after a branch has moved: that of a
// release, a whole commit hash or an absolute path.
func (b *Build) Source() string {
	if b.Commit == "" || b.embedded {
		return b.Name
	}
	return b.Commit
}

// Open is the function Open with options. A module with the wanted hash is taken from the cache, if it is still there,
// even if its sources have changed or are gone.
func (o Options) Open(name string) (*Build, error) {
	if IsPath(name) && !filepath.IsAbs(name) {
		path, err := filepath.Abs(filepath.Join(o.Folder, name))
		if err != nil {
			return nil, err
		}
		name = path
	}
	var err error
	b := Released(name)
	// A plan from before a commit was released pins the module that was compiled then, perhaps by another version of Go.
	if b == nil || name == b.Commit && o.SHA256 != "" && o.SHA256 != b.SHA256 {
		here, _ := os.Getwd()
		open, _ := opened.LoadOrStore([3]string{name, o.SHA256, here}, sync.OnceValues(func() (*Build, error) { return o.find(name) }))
		b, err = open.(func() (*Build, error))()
	}
	switch {
	case err != nil && o.SHA256 != "":
		return nil, fmt.Errorf("build %s, which the plan names, is not in the cache and cannot be opened: %w", name, err)
	case err != nil:
		return nil, fmt.Errorf("build %s: %w", name, err)
	case o.SHA256 != "" && b.SHA256 != o.SHA256:
		cause := "it has changed since"
		if b.Commit != "" {
			cause = "another version of Go or of lgos-sim compiled it then"
		}
		return nil, fmt.Errorf("build %s is not the one that the plan ran (SHA-256 %.12s, expected %.12s): %s; "+
			"to run the plan with today's build, remove its line under builds", name, b.SHA256, o.SHA256, cause)
	}
	return b, nil
}

func (o Options) find(name string) (*Build, error) {
	if module := cachedWithHash(o.SHA256); module != nil {
		if IsPath(name) {
			return describeModule(name, "", module)
		}
		return describeModule(name[:min(len(name), 7)], name, module)
	}
	open := find
	if Released(name) != nil { // with another hash than the embedded build
		open = Compile
	}
	b, err := open(name)
	if err != nil {
		return nil, err
	}
	return cmp.Or(releaseWithHash(b.SHA256), b), nil
}

// releaseWithHash returns the embedded build of which a module is a copy, or nil.
func releaseWithHash(sum string) *Build {
	for _, b := range Releases() {
		if b.SHA256 == sum {
			return b.byCommit
		}
	}
	return nil
}

// cachedWithHash returns the cached module with a SHA-256, or nil.
func cachedWithHash(sum string) []byte {
	want, err := hex.DecodeString(sum)
	folder := cacheFolder("nodes")
	if err != nil || len(want) == 0 || folder == "" {
		return nil
	}
	files, _ := os.ReadDir(folder)
	for _, f := range files {
		if file := filepath.Join(folder, f.Name()); endsWith(file, want) {
			if module, ok := readCached(file); ok {
				return module
			}
		}
	}
	return nil
}

func endsWith(file string, suffix []byte) bool {
	f, err := os.Open(file)
	if err != nil {
		return false
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return false
	}
	got := make([]byte, len(suffix))
	_, err = f.ReadAt(got, info.Size()-int64(len(got)))
	return err == nil && bytes.Equal(got, suffix)
}
