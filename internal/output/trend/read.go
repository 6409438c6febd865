// Package trend collects saved benchmarks and the results of ci from folders, and draws them over commits as one HTML page.
package trend

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/bounded"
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

// Read searches folders, and all below them but the hidden ones, for baselines and results of ci. A path may also be one
// such file. A damaged one is an error, and so is finding none.
func Read(paths []string) (*Results, error) {
	r := &Results{seen: map[string]bool{}}
	for _, root := range paths {
		info, err := os.Stat(root)
		if err != nil {
			return nil, err
		}
		if info.IsDir() {
			root = filepath.Clean(root) + string(filepath.Separator) // so that a link to a folder is followed
		}
		err = filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
			switch {
			case err != nil:
				return err
			case !entry.IsDir():
				return r.readFile(path)
			case path != root && (strings.HasPrefix(entry.Name(), ".") || entry.Name() == "node_modules"):
				return filepath.SkipDir
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	if len(r.Files) == 0 {
		text := fmt.Sprintf("found no saved benchmark and no result of ci in %s: bench --save FILE and ci --out FOLDER write them", strings.Join(paths, ", "))
		return nil, fmt.Errorf("%s", strings.Join(append([]string{text}, r.Notes...), "\n"))
	}
	return r, nil
}

func (r *Results) note(format string, args ...any) {
	r.Notes = append(r.Notes, fmt.Sprintf(format, args...))
}

func (r *Results) readFile(path string) error {
	isJUnit := filepath.Base(path) == junitName
	if !isJUnit && !strings.EqualFold(filepath.Ext(path), ".json") {
		return nil
	}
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
	case isJUnit:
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

// readBaselines reads a JSON file if it is one of baselines. Folders of results hold many others, such as records.
func (r *Results) readBaselines(path string, text []byte) error {
	var keys struct{ Entries, Rows, Fits json.RawMessage }
	err := json.Unmarshal(text, &keys)
	switch {
	case keys.Rows != nil || keys.Fits != nil:
		r.note("%s is a table of bench --json, which names no commit: use bench --save", path)
		return nil
	case err == nil && keys.Entries == nil, !bytes.Contains(text, []byte(`"benchmark"`)):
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
