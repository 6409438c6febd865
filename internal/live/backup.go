//go:build !wasm

package live

import (
	"archive/tar"
	"bytes"
	"cmp"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/gofrs/flock"

	"github.com/lifegraph-os/lgos-sim/internal/input/bounded"
	"github.com/lifegraph-os/lgos-sim/internal/live/keyfile"
	"github.com/lifegraph-os/lgos-sim/internal/live/native"
)

// A backup is made in a scratch folder beside its file. That has a lock, the archive, and the staging folder.
const (
	scratchPrefix  = ".lgos-backup-"
	scratchLock    = "lock"
	scratchArchive = "archive"
	scratchStaging = "staging"
)

// Backup writes a data folder to a new file, also while its server runs. It leaves out each file that is damaged or cannot be
// read, so the result can always be restored.
func Backup(data, path string) (Report, error) {
	taken := fmt.Errorf("%s exists: choose another name, so that no earlier backup is lost", path)
	_, err := os.Lstat(path)
	if err == nil {
		return Report{}, taken
	}
	err = checkNoRestore(data)
	if err != nil {
		return Report{}, err
	}
	report, err := writeBackup(data, path)
	switch {
	case errors.Is(err, fs.ErrExist):
		return Report{}, taken
	case isWriteError(err):
		return Report{}, fmt.Errorf("%s cannot be written: %w", path, err)
	}
	return report, err
}

func writeBackup(data, path string) (Report, error) {
	removeAbandoned(filepath.Dir(path))
	scratch, err := os.MkdirTemp(filepath.Dir(path), scratchPrefix)
	if err != nil {
		return Report{}, writeError{err}
	}
	defer os.RemoveAll(scratch)
	lock := flock.New(filepath.Join(scratch, scratchLock))
	_ = lock.Lock() // where there are no locks, removeAbandoned gets none either
	defer lock.Close()
	f, err := os.OpenFile(filepath.Join(scratch, scratchArchive), os.O_WRONLY|os.O_CREATE, 0o600)
	if err != nil {
		return Report{}, writeError{err}
	}
	defer f.Close()
	packed := gzip.NewWriter(markingWriter{f})
	b := backup{staging{dir: filepath.Join(scratch, scratchStaging), data: data}, tar.NewWriter(packed)}
	names, err := b.addAll()
	if err != nil {
		return Report{}, err
	}
	err = cmp.Or(b.archive.Close(), packed.Close(), f.Sync(), f.Close())
	if err == nil {
		crashPoint()
		err = placeNew(f.Name(), path)
	}
	if err != nil {
		return Report{}, writeError{err}
	}
	crashPoint()
	return Report{Names: names, LeftOut: b.leftOut}, nil
}

// removeAbandoned removes the scratch folders that killed backups have left in a folder, since they hold secrets. A running
// backup has its lock before it has an archive.
func removeAbandoned(dir string) {
	entries, _ := os.ReadDir(dir)
	for _, e := range entries {
		scratch := filepath.Join(dir, e.Name())
		if !e.IsDir() || !strings.HasPrefix(e.Name(), scratchPrefix) || !exists(filepath.Join(scratch, scratchArchive)) {
			continue
		}
		lock := flock.New(filepath.Join(scratch, scratchLock), flock.SetFlag(os.O_RDWR))
		isAbandoned, _ := lock.TryLock()
		lock.Close()
		if isAbandoned {
			os.RemoveAll(scratch)
		}
	}
}

// placeNew gives a file a name that no other has, or else fails with fs.ErrExist. Renaming alone would replace the other.
func placeNew(from, to string) error {
	err := os.Link(from, to)
	if err != nil && !errors.Is(err, fs.ErrExist) { // the file system has no links
		var reserved *os.File
		reserved, err = os.OpenFile(to, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
		if err == nil {
			err = cmp.Or(reserved.Close(), os.Rename(from, to))
		}
	}
	if err != nil {
		return err
	}
	return keyfile.SyncEntry(to)
}

// backup is one that is being written. Its staging folder has one space at a time.
type backup struct {
	staging
	archive *tar.Writer
}

// addAll returns the names for the Report.
func (b *backup) addAll() (names []string, err error) {
	// The first space's keys are copied before the folders are listed. Otherwise keys.Founded could name a space that the backup
	// lacks, which the restored server would take for removed.
	err = b.stage(".")
	if err != nil {
		return nil, err
	}
	founded, err := FoundedFolders(b.data)
	if err != nil {
		return nil, err
	}
	names = b.names(".")
	format := backupFormat
	if len(founded) > 0 {
		names, format = append(names, spacesFolder), spacesFormat
	}
	err = addEntry(b.archive, formatEntry, int64(len(format)), strings.NewReader(format))
	if err == nil {
		err = b.addSpace(".")
	}
	for _, folder := range founded {
		if err == nil {
			err = b.stage(folder)
		}
		if err == nil {
			err = b.addSpace(folder)
		}
	}
	switch {
	case err != nil:
		return nil, err
	case !b.hasKeys && len(b.leftOut) > 0:
		return nil, errors.Join(b.leftOut...)
	case !b.hasKeys:
		return nil, fmt.Errorf("%s has neither %s nor %s: name the data folder with --data", b.data, serverFile, beaconFile)
	}
	b.noteMissingKeys(append(founded, "."))
	return names, nil
}

// noteMissingKeys reports each space that lacks the key file which this kind of server needs.
func (b *backup) noteMissingKeys(folders []string) {
	has := func(name string) func(string) bool {
		return func(folder string) bool { return exists(filepath.Join(b.data, folder, name)) }
	}
	needed := beaconFile
	if slices.ContainsFunc(folders, has(serverFile)) {
		needed = serverFile
	}
	for _, folder := range slices.DeleteFunc(folders, has(needed)) {
		b.leftOut = append(b.leftOut, &keyfile.Damage{Path: filepath.Join(b.data, folder, needed), Problem: "is missing"})
	}
}

// stage copies the files of the space in a folder below the data folder, and prepares them.
func (b *backup) stage(folder string) error {
	for _, name := range savedFiles {
		from, to := filepath.Join(b.data, folder, name), filepath.Join(b.dir, folder, name)
		if !exists(from) {
			continue
		}
		err := copyOut(from, to)
		if isWriteError(err) {
			return err
		}
		if damage, isDamage := errors.AsType[*keyfile.Damage](err); isDamage {
			err = &keyfile.Damage{Path: from, Problem: damage.Problem}
		}
		if err != nil {
			b.leftOut = append(b.leftOut, err)
			os.Remove(to) // it may be there in part
		}
	}
	return b.prepare(folder)
}

// copyOut copies one file of a data folder, whether its server runs or not.
func copyOut(from, to string) error {
	if filepath.Base(from) != beaconStore {
		content, err := bounded.ReadFile(from, bounded.Limit{Bytes: maxKeyFile, Of: "a file of keys"})
		if err != nil {
			return keyfile.ExplainDenial(err)
		}
		return saveNew(to, int64(len(content)), bytes.NewReader(content))
	}
	return native.Snapshot(from, func(size int64, content io.Reader) error {
		err := saveNew(to, size, content)
		if err != nil && !isWriteError(err) {
			return fmt.Errorf("%s cannot be read: %w", from, err)
		}
		return err
	})
}

// addSpace moves a staged space into the archive. One without any usable file gets an empty store, so that its folder is
// restored: the server then waits to get the space back, and does not take it for removed.
func (b *backup) addSpace(folder string) error {
	names := b.names(folder)
	if len(names) == 0 && folder != "." {
		return addEntry(b.archive, filepath.Join(folder, beaconStore), 0, strings.NewReader(""))
	}
	for _, name := range names {
		err := addFile(b.archive, b.dir, filepath.Join(folder, name))
		if err != nil {
			return err
		}
	}
	return os.RemoveAll(b.dir)
}
