package main

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/bounded"
	"github.com/lifegraph-os/lgos-sim/results"
)

// indexName is the file that lists the runs in a directory: outcome, name, nodes, digest and subdirectory.
const indexName = "index.txt"

// readIndex returns the lines of an index by folder. The file may be missing.
func readIndex(file string) (map[string]string, error) {
	old, err := bounded.ReadFile(file, bounded.Limit{Bytes: 256 << 20, Of: "an index of runs"})
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	lines := map[string]string{}
	for _, l := range strings.Split(string(old), "\n") {
		if fields := strings.Fields(l); len(fields) == 5 {
			lines[fields[4]] = l
		}
	}
	return lines, nil
}

// dropFromIndex removes the lines of the runs that the jobs replace.
func dropFromIndex(file string, jobs []job) error {
	lines, err := readIndex(file)
	if err != nil {
		return err
	}
	before := len(lines)
	for _, j := range jobs {
		delete(lines, j.folderName())
	}
	if len(lines) == before {
		return nil
	}
	return saveIndex(file, lines)
}

// writeIndex adds or replaces a line for each run. The lines of earlier runs stay.
func writeIndex(file string, finished []jobResult) error {
	lines, err := readIndex(file)
	if err != nil {
		return err
	}
	for _, d := range finished {
		if r := d.record; r != nil {
			name := filepath.Base(d.dir)
			lines[name] = fmt.Sprintf("%-7s  %-28s  %6d  %.12s  %s", batchOutcome(r), r.Name(), r.Nodes, r.Digest, name)
		}
	}
	return saveIndex(file, lines)
}

func saveIndex(file string, lines map[string]string) error {
	var b strings.Builder
	for _, name := range slices.Sorted(maps.Keys(lines)) {
		fmt.Fprintln(&b, lines[name])
	}
	return results.WriteFile(file, []byte(b.String()))
}
