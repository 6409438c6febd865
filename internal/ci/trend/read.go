// Package trend collects saved benchmarks and the results of ci from folders, and draws them over commits as one HTML page.
package trend

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/bounded"
	"github.com/lifegraph-os/lgos-sim/internal/input/folder"
	"github.com/lifegraph-os/lgos-sim/internal/input/textfile"
	"github.com/lifegraph-os/lgos-sim/results"
)

// maxFile is the size of the largest file that is read.
const maxFile = 64 << 20

// Results are the contents of some folders.
type Results struct {
	Files []string // those that were used
	Notes []string // what was left out, and why

	baselines []savedBaseline
	runs      []ciRun
	unread    folder.Listing
	seen      map[string]bool // files, by their real path
}

// origin says where and when a result was made.
type origin struct {
	file   string
	commit string // at least 7 hexadecimal digits, or empty
	dirty  bool
	made   time.Time
}

type savedBaseline struct {
	origin
	results.Baseline
}

// resultFiles is the kind of the files of bench --save and of ci.
var resultFiles = folder.Kind{Extensions: []string{".json", ".xml"}, Subfolders: true}

// Read searches folders, and all below them but the hidden ones, for baselines and results of ci. A path may also be one
// such file. A damaged one is an error, and so is finding none.
func Read(paths []string) (*Results, error) {
	r := &Results{seen: map[string]bool{}}
	for _, path := range paths {
		info, err := os.Stat(path)
		listing := folder.Listing{{Path: path}}
		if err == nil && info.IsDir() {
			listing, err = resultFiles.List(path)
		}
		if err == nil {
			err = r.readListed(listing)
		}
		if err != nil {
			return nil, err
		}
	}
	r.Notes = append(r.Notes, slices.DeleteFunc(r.unread, r.belongsToCI).Notes()...)
	if len(r.Files) == 0 {
		text := fmt.Sprintf("found no saved benchmark and no result of ci in %s: bench --save FILE and ci --out FOLDER write them", strings.Join(paths, ", "))
		return nil, fmt.Errorf("%s", strings.Join(append([]string{text}, r.Notes...), "\n"))
	}
	return r, nil
}

func (r *Results) note(format string, args ...any) {
	r.Notes = append(r.Notes, fmt.Sprintf(format, args...))
}

func (r *Results) readListed(listing folder.Listing) error {
	for _, e := range listing {
		if e.LeftOut != "" {
			r.unread = append(r.unread, e)
			continue
		}
		err := r.readFile(e.Path)
		if err != nil {
			return err
		}
	}
	return nil
}

// belongsToCI reports whether an entry is in the folder of a ci that was read, such as its page or one of its findings.
func (r *Results) belongsToCI(e folder.Entry) bool {
	return slices.ContainsFunc(r.runs, func(run ciRun) bool {
		inside, err := filepath.Rel(filepath.Dir(run.file), e.Path)
		return err == nil && filepath.IsLocal(inside)
	})
}

func (r *Results) readFile(path string) error {
	resolved, err := filepath.EvalSymlinks(path)
	if err == nil {
		resolved, err = filepath.Abs(resolved)
	}
	if err != nil || r.seen[resolved] {
		return err
	}
	r.seen[resolved] = true
	text, info, err := readText(path)
	switch {
	case err != nil:
		r.note("%v", err)
		return nil
	case filepath.Base(path) == junitName:
		return r.readRun(path, text, info.ModTime())
	}
	return r.readBaselines(path, text)
}

// readText returns a regular file's text in UTF-8.
func readText(path string) ([]byte, fs.FileInfo, error) {
	info, err := os.Stat(path)
	if err != nil {
		return nil, nil, err
	}
	b, err := bounded.ReadRegular(path, bounded.Limit{Bytes: maxFile, Of: "a file of results"})
	if err != nil {
		return nil, nil, err
	}
	b, err = textfile.Decode(b)
	if err != nil {
		return nil, nil, fmt.Errorf("%s: %w", path, err)
	}
	return b, info, nil
}

// readBaselines reads a file if it is one of baselines. Folders of results hold many others, such as records.
func (r *Results) readBaselines(path string, text []byte) error {
	var keys struct{ Entries, Rows, Fits json.RawMessage }
	err := json.Unmarshal(text, &keys)
	switch {
	case keys.Rows != nil || keys.Fits != nil:
		r.note("%s is a table of bench --json, which names no commit: use bench --save", path)
		return nil
	case err == nil && keys.Entries == nil, !bytes.Contains(text, []byte(`"benchmark"`)):
		r.unread = append(r.unread, folder.Entry{Path: path, LeftOut: "neither a file of bench --save nor the " + junitName + " of ci"})
		return nil
	}
	list, err := results.ParseBaselines(path, text)
	if err != nil {
		return err
	}
	for _, b := range list.Entries {
		made, _ := time.Parse(time.RFC3339, b.Made) // the parser has checked it
		r.baselines = append(r.baselines, savedBaseline{origin{path, b.Build.Commit, b.Build.Dirty, made}, b})
	}
	r.Files = append(r.Files, path)
	return nil
}
