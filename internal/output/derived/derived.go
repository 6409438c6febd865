// Package derived removes the files that commands derived from an earlier run, so that they cannot pass for those of a new one.
package derived

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"

	"github.com/lifegraph-os/lgos-sim/internal/input/bounded"
	"github.com/lifegraph-os/lgos-sim/results"
)

var (
	// generatedName matches the files beside a record that nobody edits.
	generatedName = regexp.MustCompile(`^(report\.html|events\.gz|nodes\.log|host-\d+\.recording|(cpu|heap)\.pprof|` +
		`linearizability\.(tsv|html)|explain\.(html|txt)|unshrunk\.yaml)$`)
	// editableName matches those that a user may have written or edited. They are derived only with a valid checksum.
	editableName = regexp.MustCompile(`^(shrunk|shrunk-robust|story|explored-\d+)(-again)*\.yaml$`)
)

const checksumPrefix = "# lgos-sim may replace this file unless you edit or rename it. Checksum: "

// WithChecksum appends a comment by which Unedited recognizes a YAML text. The text must end with a newline.
func WithChecksum(text []byte) []byte {
	return fmt.Appendf(bytes.Clone(text), "%s%.6x\n", checksumPrefix, sha256.Sum256(text))
}

// Unedited reports whether a file is as WithChecksum returned it.
func Unedited(file string) bool {
	text := read(file)
	end := bytes.LastIndex(text, []byte(checksumPrefix))
	return end >= 0 && bytes.Equal(text, WithChecksum(text[:end]))
}

// read returns nothing for a file that it cannot read, which is then not taken for a derived one.
func read(file string) []byte {
	text, _ := bounded.ReadRegular(file, bounded.Limit{Bytes: 256 << 20, Of: "a plan or a record"})
	return text
}

// Remove removes a file, unless it is missing, a folder, or one of the inputs.
func Remove(file string, inputs []string) error {
	info, err := os.Stat(file)
	if err != nil || !info.Mode().IsRegular() {
		return nil
	}
	for _, input := range inputs {
		other, err := os.Stat(input)
		if err == nil && os.SameFile(info, other) {
			return nil
		}
	}
	err = os.Remove(file)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("an earlier result is in the way: %w", err)
	}
	return nil
}

// RemoveUnedited is Remove for a file that stays if the user wrote or edited it.
func RemoveUnedited(file string, inputs []string) error {
	if !Unedited(file) {
		return nil
	}
	return Remove(file, inputs)
}

// ClearRun removes the record in a folder and all that was derived from it. It leaves a folder without a record alone.
func ClearRun(dir string, inputs []string) error {
	recordFile := filepath.Join(dir, results.FileName)
	var record struct{ Plan results.File } // of any version
	err := json.Unmarshal(read(recordFile), &record)
	if err != nil || record.Plan.SHA256 == "" {
		return nil
	}
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) { // another process was quicker
		return nil
	}
	errs := []error{err}
	for _, e := range entries {
		file := filepath.Join(dir, e.Name())
		isItsPlan := e.Name() == results.PlanName && fmt.Sprintf("%x", sha256.Sum256(read(file))) == record.Plan.SHA256
		switch {
		case isItsPlan, generatedName.MatchString(e.Name()):
			errs = append(errs, Remove(file, inputs))
		case editableName.MatchString(e.Name()):
			errs = append(errs, RemoveUnedited(file, inputs))
		}
	}
	errs = append(errs, Remove(recordFile, inputs)) // last, so that the next command completes the work of a killed one
	return errors.Join(errs...)
}

// RemoveRun is ClearRun for a folder that a command named itself. It also removes the folder, if nothing else is in it.
func RemoveRun(dir string, inputs []string) error {
	err := ClearRun(dir, inputs)
	RemoveIfEmpty(dir)
	return err
}

// RemoveIfEmpty removes an empty folder, but no link to one.
func RemoveIfEmpty(dir string) {
	info, err := os.Lstat(dir)
	if err == nil && info.IsDir() {
		_ = os.Remove(dir) // it fails unless the folder is empty
	}
}
