// Package folder lists the input files in a folder that a user has named. It accounts for everything else in it, because a file
// that is passed over without a word looks like one that has passed.
package folder

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
)

// Kind says which files a command reads.
type Kind struct {
	Extensions []string // in lower case; a file may have them in any
	Subfolders bool     // they are searched too
}

// YAML is the kind of plans and of mutants.
var YAML = Kind{Extensions: []string{".yaml", ".yml"}}

// Matches reports whether a file's name has one of the extensions.
func (k Kind) Matches(name string) bool {
	return slices.Contains(k.Extensions, strings.ToLower(filepath.Ext(name)))
}

// Stem returns a file's name without its folder, and without one of the extensions.
func (k Kind) Stem(path string) string {
	if k.Matches(path) {
		path = strings.TrimSuffix(path, filepath.Ext(path))
	}
	return filepath.Base(path)
}

// Entry is a file, or a folder that was not searched.
type Entry struct {
	Path    string
	LeftOut string // why it is not read; empty if it is
}

// Listing is the content of a folder, sorted by path.
type Listing []Entry

// List lists a folder. Of what is hidden, such as the files of git, it has only those of the kind, and leaves them out.
func (k Kind) List(dir string) (l Listing, err error) {
	err = fs.WalkDir(os.DirFS(filepath.Clean(dir)), ".", func(name string, e fs.DirEntry, err error) error {
		path := filepath.Join(dir, filepath.FromSlash(name))
		hidden := strings.Contains("/"+name, "/.") && name != "."
		switch {
		case err != nil && !hidden:
			return fmt.Errorf("%s: %w", path, errors.Unwrap(err))
		case err != nil, name == ".":
		case hidden:
			if !e.IsDir() && k.Matches(name) {
				l = append(l, Entry{path, "hidden"})
			}
		case e.IsDir() && !k.Subfolders:
			l = append(l, Entry{path, "subfolders are not searched"})
			return fs.SkipDir
		case e.Name() == "node_modules" && e.IsDir():
			l = append(l, Entry{path, "installed packages"})
			return fs.SkipDir
		case e.IsDir():
		case e.Type() == fs.ModeSymlink && isFolder(path):
			l = append(l, Entry{path, "a link to a folder"})
		case !k.Matches(name):
			l = append(l, Entry{path, "the name does not end in " + strings.Join(k.Extensions, " or ")})
		default:
			l = append(l, Entry{Path: path})
		}
		return nil
	})
	slices.SortFunc(l, func(a, b Entry) int { return strings.Compare(filepath.ToSlash(a.Path), filepath.ToSlash(b.Path)) })
	return l, err
}

func isFolder(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}

// Files returns the paths that are not left out.
func (l Listing) Files() (paths []string) {
	for _, e := range l {
		if e.LeftOut == "" {
			paths = append(paths, e.Path)
		}
	}
	return paths
}

// named is how many paths a note names.
const named = 5

// Notes returns one for each reason why something is left out.
func (l Listing) Notes() (notes []string) {
	paths := map[string][]string{} // by reason
	for _, e := range l {
		if e.LeftOut != "" {
			paths[e.LeftOut] = append(paths[e.LeftOut], e.Path)
		}
	}
	for _, reason := range slices.Sorted(maps.Keys(paths)) {
		list := paths[reason]
		text := strings.Join(list[:min(len(list), named)], ", ")
		if len(list) > named {
			text += " and " + plural.Count(len(list)-named, "other")
		}
		notes = append(notes, "left out "+text+": "+reason)
	}
	return notes
}

// DistinctStems returns an error if two files differ only in their extension, since their results would have one name.
func (k Kind) DistinctStems(files []string) error {
	fileOf := map[string]string{} // by stem
	for _, file := range files {
		other, taken := fileOf[k.Stem(file)]
		if taken {
			return fmt.Errorf("%s and %s are both named %s; rename one", other, file, k.Stem(file))
		}
		fileOf[k.Stem(file)] = file
	}
	return nil
}
