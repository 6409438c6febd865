//go:build !wasm

package live

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/live/keyfile"
)

// From the beginning of a restore until its success, the data folder has one of two folders, beside which no server starts. A
// supervisor would otherwise restart the server in an empty folder, and that would found a new space in place of the lost one.
const (
	unpackingFolder = "restore-unfinished"        // the staging folder; it stays, empty, after a refusal
	movingFolder    = "restore-unfinished-moving" // the same while its files move up; removing it completes the restore

	olderStagingPrefix = ".restore-" // of v0.7 and older
)

// checkNoRestore returns an error if a restore into a data folder has begun, and has not succeeded.
func checkNoRestore(data string) error {
	entries, _ := os.ReadDir(data)
	for _, e := range entries {
		// The keys were the last files that an older release moved, and its server may have run since.
		isOlder := strings.HasPrefix(e.Name(), olderStagingPrefix) && !hasKeyFile(data)
		if e.Name() == unpackingFolder || e.Name() == movingFolder || isOlder {
			return fmt.Errorf("a restore into --data %s has not finished: run `lgos-sim restore` again. For a new space, remove that folder instead", data)
		}
	}
	return nil
}

// Restore makes a data folder from a backup. The folder must be new or empty, but for what an unfinished restore has left. A
// damaged file in the backup gets damagedSuffix. If root restores, the files belong to the folder's owner.
func Restore(path, data string) (Report, error) {
	f, err := os.Open(path)
	if err != nil {
		return Report{}, err
	}
	defer f.Close()
	_, err = remainsIn(data) // so that another folder gets no lock file
	if err != nil {
		return Report{}, err
	}
	lock, err := lockData(data)
	if err != nil {
		return Report{}, err
	}
	defer lock.Close()
	err = beginRestore(data)
	if err != nil {
		return Report{}, err
	}
	s := staging{dir: filepath.Join(data, unpackingFolder), data: data}
	names, err := s.unpack(f)
	if err == nil {
		err = s.moveUp()
	}
	if err == nil {
		return Report{Names: names, LeftOut: s.leftOut}, nil
	}
	_ = beginRestore(data) // it frees the disk; if it fails, so does the next restore
	why := strings.ReplaceAll(err.Error(), s.dir+string(filepath.Separator), "")
	if isWriteError(err) {
		return Report{}, fmt.Errorf("--data %s cannot be written (%s): make room on its disk or choose another folder, and restore again", data, why)
	}
	return Report{}, fmt.Errorf("%s cannot be restored: %s", path, why)
}

// remainsIn returns the paths that an unfinished restore has left in a data folder, beside its own staging folder. It returns an
// error if the folder has anything else.
func remainsIn(data string) (paths []string, err error) {
	entries, _ := os.ReadDir(data)
	wasMoving := exists(filepath.Join(data, movingFolder))
	for _, e := range entries {
		name := e.Name()
		isRestored := name == spacesFolder || slices.Contains(savedFiles, strings.TrimSuffix(name, damagedSuffix))
		switch {
		case name == lockFile || name == unpackingFolder || name == movingFolder:
		case strings.HasPrefix(name, olderStagingPrefix) || wasMoving && isRestored:
			paths = append(paths, filepath.Join(data, name))
		default:
			return nil, fmt.Errorf("--data %s is not empty, since it has %s: move it away, or choose another folder", data, name)
		}
	}
	return paths, nil
}

// beginRestore leaves a locked data folder with nothing but an empty unpackingFolder. At no point between does it look new.
func beginRestore(data string) error {
	remains, err := remainsIn(data)
	if err != nil {
		return err
	}
	staging := filepath.Join(data, unpackingFolder)
	err = os.MkdirAll(staging, 0o700)
	if err == nil {
		leaveToFolderOwner(staging)
		err = keyfile.SyncEntry(staging)
	}
	staged, _ := os.ReadDir(staging)
	for _, e := range staged {
		remains = append(remains, filepath.Join(staging, e.Name()))
	}
	for _, path := range append(remains, filepath.Join(data, movingFolder)) { // that one last: it says that the others are remains
		crashPoint()
		if err == nil {
			err = os.RemoveAll(path)
		}
	}
	if err != nil {
		return fmt.Errorf("--data %s cannot be a data folder: %w", data, keyfile.ExplainDenial(err))
	}
	return nil
}

// unpack fills the staging folder from a backup, and returns the names for the Report.
func (s *staging) unpack(backup io.Reader) (names []string, err error) {
	err = unpackBackup(backup, s.dir)
	if err != nil {
		return nil, err
	}
	founded, err := FoundedFolders(s.dir)
	if err != nil {
		return nil, writeError{err}
	}
	for _, folder := range slices.Concat([]string{"."}, founded) {
		err = s.prepare(folder)
		if err != nil {
			return nil, err
		}
	}
	if !s.hasKeys {
		return nil, errors.Join(slices.Concat([]error{errors.New("it holds no keys that can be used")}, s.leftOut)...)
	}
	names = s.names(".")
	if len(founded) > 0 {
		names = append(names, spacesFolder)
	}
	return names, nil
}

// moveUp makes the staged files those of the data folder.
func (s *staging) moveUp() error {
	err := filepath.WalkDir(s.dir, func(path string, _ fs.DirEntry, err error) error { // each folder before what inherits from it
		return cmp.Or(err, keyfile.InheritOwner(path), keyfile.SyncEntry(path))
	})
	if errors.Is(err, fs.ErrPermission) {
		return fmt.Errorf("the owner of --data %s cannot be given the files (%w): restore as that user", s.data, err)
	}
	if err == nil {
		err = moveEntriesUp(s.dir, filepath.Join(s.data, movingFolder))
	}
	if err != nil {
		return writeError{err}
	}
	return nil
}

// moveEntriesUp renames a folder to moving, moves its entries beside it, and removes it. Each of the three reaches the disk
// before the next begins.
func moveEntriesUp(dir, moving string) error {
	entries, err := os.ReadDir(dir)
	if err == nil {
		err = cmp.Or(os.Rename(dir, moving), keyfile.SyncEntry(moving))
	}
	for _, e := range entries {
		crashPoint()
		if err == nil {
			err = os.Rename(filepath.Join(moving, e.Name()), filepath.Join(filepath.Dir(moving), e.Name()))
		}
	}
	if err == nil {
		err = keyfile.SyncEntry(moving)
	}
	if err != nil {
		return err
	}
	crashPoint()
	return cmp.Or(os.Remove(moving), keyfile.SyncEntry(moving))
}
