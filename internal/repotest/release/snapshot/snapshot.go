// Package snapshot names what the release guard stores, and keeps that free of copies.
//
// A file whose bytes an earlier release has is only named, in the release's SameFile. So a test that needs all files of a release
// takes them from CopyFiles. One that needs each distinct file once can look into the folders.
//
// Links would need no reader. But many tests change what they open, and a copied link would let them change a release.
package snapshot

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/mod/semver"
)

// Dir has a folder for each release. It is relative to the root of the module.
const Dir = "internal/repotest/release/testdata"

// Files of Dir, which stand for all releases.
const (
	ShownFile = "shown.txt"  // the Go names that the manuals show; see api.Module.ParseShown
	APIFile   = "api.go.txt" // the declarations of those names, and of those that the examples use; see package api
)

// Entries of a release's folder.
const (
	NamesFile    = "names.txt"       // commands, flags, keys and exit codes; see release.Names
	FilesDir     = "files"           // files that the released build wrote
	ContentsFile = "contents.txt.gz" // what the released build read from those files; see release.Contents
	ExamplesFile = "examples.txtar"  // from v0.7 on, unless an earlier release has the same; see api.Examples

	// SameFile has a line "PATH ORIGINAL" for each file that the folder lacks. PATH is relative to the folder, and ORIGINAL to Dir.
	SameFile = "same.txt"
)

// Folders lists the folders of all releases in parent, oldest first. Finding none is an error.
func Folders(parent string) ([]string, error) {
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
	slices.SortFunc(dirs, func(a, b string) int { return semver.Compare(filepath.Base(a), filepath.Base(b)) })
	return dirs, nil
}

// locate returns where each file of a release's FilesDir is stored, by its path in the release's folder dir.
func locate(dir string) (map[string]string, error) {
	files := map[string]string{}
	err := fs.WalkDir(os.DirFS(dir), FilesDir, func(path string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			files[path] = filepath.Join(dir, path)
		}
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("%s: %w", dir, err)
	}
	same, err := readSame(dir)
	for path, original := range same {
		files[path] = filepath.Join(dir, "..", original)
	}
	return files, err
}

func readSame(dir string) (map[string]string, error) {
	file := filepath.Join(dir, SameFile)
	text, err := os.ReadFile(file)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	same := map[string]string{}
	for line := range strings.Lines(string(text)) {
		fields := strings.Fields(line)
		if len(fields) != 2 {
			return nil, fmt.Errorf("%s: want a path and its original, got %q", file, line)
		}
		same[fields[0]] = fields[1]
	}
	return same, nil
}

// CopyFiles writes the whole FilesDir of the release in dir into the folder to.
func CopyFiles(dir, to string) error {
	files, err := locate(dir)
	if err != nil {
		return err
	}
	for path, stored := range files {
		content, err := os.ReadFile(stored)
		if err != nil {
			return err
		}
		file := filepath.Join(to, strings.TrimPrefix(path, FilesDir+"/"))
		err = errors.Join(os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, content, 0o644))
		if err != nil {
			return err
		}
	}
	return nil
}

// Duplicates returns the stored files in dir whose bytes one of the earlier folders has, each with the first such file, as in SameFile.
func Duplicates(dir string, earlier []string) (map[string]string, error) {
	originals := map[[sha256.Size]byte]string{}
	for _, other := range earlier {
		err := hashFiles(other, func(path string, sum [sha256.Size]byte) {
			if originals[sum] == "" {
				originals[sum] = filepath.Base(other) + "/" + path
			}
		})
		if err != nil {
			return nil, err
		}
	}
	duplicates := map[string]string{}
	err := hashFiles(dir, func(path string, sum [sha256.Size]byte) {
		if originals[sum] != "" {
			duplicates[path] = originals[sum]
		}
	})
	return duplicates, err
}

func hashFiles(dir string, visit func(path string, sum [sha256.Size]byte)) error {
	return fs.WalkDir(os.DirFS(dir), FilesDir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		content, err := os.ReadFile(filepath.Join(dir, path))
		visit(path, sha256.Sum256(content))
		return err
	})
}

// RemoveDuplicates replaces the Duplicates in dir by lines in its SameFile.
func RemoveDuplicates(dir string, earlier []string) error {
	duplicates, err := Duplicates(dir, earlier)
	if err != nil || len(duplicates) == 0 {
		return err
	}
	same, err := readSame(dir)
	if err != nil {
		return err
	}
	maps.Copy(same, duplicates)
	var text []byte
	for _, path := range slices.Sorted(maps.Keys(same)) {
		text = fmt.Appendln(text, path, same[path])
	}
	err = os.WriteFile(filepath.Join(dir, SameFile), text, 0o644)
	if err != nil {
		return err
	}
	for path := range duplicates {
		err = errors.Join(err, os.Remove(filepath.Join(dir, path)))
	}
	return err
}
