// Package filename puts file names where some of their characters would otherwise be syntax: in URIs and patterns.
package filename

import (
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"strings"
)

// URI returns the file: URI of a path, to which a query may be appended.
func URI(path string) (string, error) {
	path, err := filepath.Abs(path)
	if err != nil {
		return "", err
	}
	u := url.URL{Scheme: "file", Path: "/" + strings.TrimPrefix(filepath.ToSlash(path), "/")} // Windows paths start with a drive
	return u.String(), nil
}

// Glob returns the paths of the files in dir that match a pattern, sorted. Unlike in filepath.Glob, dir is not part of
// the pattern.
func Glob(dir, pattern string) ([]string, error) {
	names, err := fs.Glob(os.DirFS(filepath.Clean(dir)), pattern)
	for i, name := range names {
		names[i] = filepath.Join(dir, name)
	}
	return names, err
}
