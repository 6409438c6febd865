// Package claim keeps a command from replacing the results of another that is still running.
//
// A claim is a pair of files in a hidden subfolder of the results: one lists the claimed files, and the other is locked. The
// system releases that lock however the process ends, so the claim of a killed command is known to be stale. Since the claims are
// beside the results, they also hold among containers that share nothing but that folder.
package claim

import (
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/gofrs/flock"

	"github.com/lifegraph-os/lgos-sim/internal/input/bounded"
)

// Claim names the results that a command will replace. They are paths in its folder or one below it, with slashes.
type Claim struct {
	Command string   // its name, for the error of another
	Own     []string // no other command may write these
	Shared  []string // other commands of the Team may, since each merges its results with theirs
	Team    string
}

// InUse is the error of a claim that conflicts with that of a running command.
type InUse struct{ File, Command string }

func (e *InUse) Error() string {
	return fmt.Sprintf("another lgos-sim %s is still running, and writes %s", e.Command, e.File)
}

// The names of the subfolder, and of its files.
const (
	folderName = ".lgos-sim-running"
	guardName  = "guard"
	listSuffix = ".claim"
	lockSuffix = ".lock"
)

// Take claims results in dir until release is called, which leaves nothing behind. Its only error is *InUse. If dir cannot be
// written, the command will say so itself; if its file system has no locks, the command goes on without.
func (c Claim) Take(dir string) (release func(), err error) {
	h := holder{dir: dir, created: missingFolders(dir)}
	err = h.guarded(func() error {
		err := c.check(dir)
		if err != nil {
			return err
		}
		return h.hold(c)
	})
	if err == nil {
		return h.release, nil
	}
	h.release()
	if inUse, ok := errors.AsType[*InUse](err); ok {
		return nil, inUse
	}
	return func() {}, nil
}

// check compares a claim with those in its folder, in the one above, and in those below that it names.
func (c Claim) check(dir string) error {
	absolute, err := filepath.Abs(dir)
	if err != nil {
		return err
	}
	others := running(dir)
	for _, other := range running(filepath.Dir(absolute)) {
		others = append(others, other.moved(func(file string) (string, bool) { return strings.CutPrefix(file, filepath.Base(absolute)+"/") }))
	}
	for _, file := range c.Own {
		below := path.Dir(file)
		if below == "." {
			continue
		}
		for _, other := range running(filepath.Join(dir, below)) {
			others = append(others, other.moved(func(file string) (string, bool) { return path.Join(below, file), true }))
		}
	}
	for _, other := range others {
		if file := c.conflict(other); file != "" {
			return &InUse{filepath.Join(dir, file), other.Command}
		}
	}
	return nil
}

// moved returns a claim as it is seen from another folder.
func (c Claim) moved(move func(file string) (moved string, isInside bool)) Claim {
	seen := Claim{Command: c.Command}
	for _, file := range slices.Concat(c.Own, c.Shared) {
		if moved, isInside := move(file); isInside {
			seen.Own = append(seen.Own, moved)
		}
	}
	return seen
}

// conflict returns a file that only one of two claims can have, or "".
func (c Claim) conflict(other Claim) string {
	mayShare := map[string]bool{} // by the other's file
	for _, file := range other.Shared {
		mayShare[file] = c.Team == other.Team && slices.Contains(c.Shared, file)
	}
	for _, file := range other.Own {
		mayShare[file] = false
	}
	for _, file := range slices.Concat(c.Shared, c.Own) {
		if shares, isClaimed := mayShare[file]; isClaimed && !shares {
			return file
		}
	}
	return ""
}

// running returns the claims in a folder whose commands have not ended.
func running(dir string) (claims []Claim) {
	for _, stem := range stems(dir) {
		if !isLocked(stem + lockSuffix) {
			continue
		}
		var c Claim
		text, err := bounded.ReadRegular(stem+listSuffix, bounded.Limit{Bytes: 256 << 20, Of: "a claim"})
		if err == nil && json.Unmarshal(text, &c) == nil { // otherwise it has just been released
			claims = append(claims, c)
		}
	}
	return claims
}

// stems returns the paths of a folder's claims, without a suffix.
func stems(dir string) (paths []string) {
	entries, _ := os.ReadDir(filepath.Join(dir, folderName)) // missing unless a command is running, or was killed
	for _, e := range entries {
		if stem, ok := strings.CutSuffix(e.Name(), listSuffix); ok {
			paths = append(paths, filepath.Join(dir, folderName, stem))
		}
	}
	return paths
}

func isLocked(file string) bool {
	probe := flock.New(file, flock.SetFlag(os.O_RDONLY))
	defer probe.Close()
	free, err := probe.TryRLock()
	return err == nil && !free
}

// holder keeps the files of one claim.
type holder struct {
	dir     string
	created []string // the folders that were made for them, innermost first
	lock    *flock.Flock
}

func (h *holder) file(name string) string { return filepath.Join(h.dir, folderName, name) }

func newLock(file string) *flock.Flock {
	return flock.New(file, flock.SetFlag(os.O_CREATE|os.O_RDWR), flock.SetPermissions(0o666)) // NFS locks only what can be written
}

// hold locks before it lists, since a list without a lock counts as stale.
func (h *holder) hold(c Claim) error {
	stem := h.file(rand.Text())
	h.lock = newLock(stem + lockSuffix)
	text, err := json.Marshal(c)
	return errors.Join(err, h.lock.Lock(), os.WriteFile(stem+listSuffix, text, 0o666), os.WriteFile(h.file(".gitignore"), []byte("*\n"), 0o666))
}

// release removes this claim and the stale ones, and then the folders that are empty.
func (h *holder) release() {
	if h.lock != nil {
		h.lock.Close()
		os.Remove(h.lock.Path())
	}
	_ = h.guarded(func() error { // what is left is stale, and the next command removes it
		for _, stem := range stems(h.dir) {
			if !isLocked(stem + lockSuffix) {
				os.Remove(stem + lockSuffix)
				os.Remove(stem + listSuffix)
			}
		}
		if len(stems(h.dir)) == 0 {
			os.Remove(h.file(".gitignore"))
		}
		return nil
	})
	for _, dir := range append([]string{h.file("")}, h.created...) {
		os.Remove(dir) // it fails unless the folder is empty
	}
}

// guarded calls do while no other command takes or releases a claim in the folder. Otherwise two that start at once could each
// refuse the other, or neither.
//
// The guard's file is removed before it is unlocked, and with it perhaps its folder. So a command that has waited must check
// that the file which it has locked is still the one of that name.
func (h *holder) guarded(do func() error) error {
	const mostMisses = 100 // a dangling link is missing for ever
	for misses := 0; ; {
		guard := newLock(h.file(guardName))
		err := os.MkdirAll(h.file(""), 0o777)
		if err == nil {
			err = guard.Lock()
		}
		switch {
		case (errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrExist)) && misses < mostMisses:
			misses++
		case err != nil:
			return err
		case isCurrent(guard):
			defer guard.Close()
			defer os.Remove(guard.Path())
			return do()
		}
		guard.Close()
	}
}

func isCurrent(lock *flock.Flock) bool {
	locked, err := lock.Stat()
	if err != nil {
		return false
	}
	named, err := os.Stat(lock.Path())
	return err == nil && os.SameFile(locked, named)
}

// missingFolders returns dir and its ancestors as far as they do not exist.
func missingFolders(dir string) (missing []string) {
	for dir = filepath.Clean(dir); dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		_, err := os.Lstat(dir)
		if !errors.Is(err, fs.ErrNotExist) {
			break
		}
		missing = append(missing, dir)
	}
	return missing
}
