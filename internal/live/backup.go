//go:build !wasm

package live

import (
	"archive/tar"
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
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/bounded"
	"github.com/lifegraph-os/lgos-sim/internal/live/keyfile"
	"github.com/lifegraph-os/lgos-sim/internal/live/native"
)

// A backup is a gzipped tar archive: first formatEntry, and then those of the key files and the beacon's store that the data
// folder has. The other stores only hold copies. In format 2 the same files of each founded space follow, under their paths.
const (
	formatEntry  = "lgos-backup"
	backupFormat = "1\n" // is still written without founded spaces, so that earlier releases can restore it
	spacesFormat = "2\n"

	maxKeyFile = 1 << 20
	maxStore   = 1 << 40
)

var keyFiles = []string{serverFile, beaconFile}

// Backup writes a data folder to a new file, also while its server runs. It returns the names of the files that it has saved,
// and spacesFolder if there are founded spaces.
func Backup(data, path string) (saved []string, err error) {
	_, err = os.Lstat(path)
	if err == nil {
		return nil, fmt.Errorf("%s exists: choose another name, so that no earlier backup is lost", path)
	}
	f, err := os.CreateTemp(filepath.Dir(path), "."+filepath.Base(path)+"-*")
	if err != nil {
		return nil, fmt.Errorf("%s cannot be written: %w", path, err)
	}
	defer os.Remove(f.Name())
	packed := gzip.NewWriter(f)
	archive := tar.NewWriter(packed)
	saved, err = writeBackup(data, archive)
	if err != nil {
		f.Close()
		return nil, err
	}
	err = errors.Join(archive.Close(), packed.Close(), f.Sync(), f.Close())
	if err == nil {
		err = os.Rename(f.Name(), path)
	}
	if err != nil {
		return nil, fmt.Errorf("%s cannot be written: %w", path, err)
	}
	return saved, keyfile.SyncEntry(path)
}

func writeBackup(data string, archive *tar.Writer) (saved []string, err error) {
	err = checkKeyFiles(data)
	if err != nil {
		return nil, err
	}
	founded, err := FoundedFolders(data)
	if err != nil {
		return nil, err
	}
	format := backupFormat
	if len(founded) > 0 {
		format = spacesFormat
	}
	err = addEntry(archive, formatEntry, int64(len(format)), strings.NewReader(format))
	if err != nil {
		return nil, err
	}
	saved, err = addSpace(archive, data, ".")
	if err != nil || len(founded) == 0 {
		return saved, err
	}
	for _, folder := range founded {
		err = checkKeyFiles(filepath.Join(data, folder))
		if err == nil {
			_, err = addSpace(archive, data, folder)
		}
		if err != nil {
			return nil, err
		}
	}
	return append(saved, spacesFolder), nil
}

// addSpace saves the files of the space in a folder below data, and returns their names.
func addSpace(archive *tar.Writer, data, folder string) (saved []string, err error) {
	for _, name := range []string{serverFile, beaconFile, beaconStore} {
		path, entry := filepath.Join(data, folder, name), filepath.ToSlash(filepath.Join(folder, name))
		if err != nil || !exists(path) {
			continue
		}
		saved = append(saved, name)
		if name == beaconStore {
			err = native.Snapshot(path, func(size int64, content io.Reader) error { return addEntry(archive, entry, size, content) })
			continue
		}
		var content []byte
		content, err = bounded.ReadFile(path, bounded.Limit{Bytes: maxKeyFile, Of: "a file of keys"})
		if err == nil {
			err = addEntry(archive, entry, int64(len(content)), strings.NewReader(string(content)))
		}
	}
	return saved, err
}

func addEntry(archive *tar.Writer, name string, size int64, content io.Reader) error {
	err := archive.WriteHeader(&tar.Header{Name: name, Size: size, Mode: 0o600, ModTime: time.Now()})
	if err == nil {
		_, err = io.CopyN(archive, content, size)
	}
	if err != nil {
		return fmt.Errorf("%s cannot be saved: %w", name, err)
	}
	return nil
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return !errors.Is(err, fs.ErrNotExist)
}

// checkKeyFiles verifies that a folder has a key file, and that those which it has can be used.
func checkKeyFiles(dir string) (err error) {
	hasServer, hasBeacon := exists(filepath.Join(dir, serverFile)), exists(filepath.Join(dir, beaconFile))
	if !hasServer && !hasBeacon {
		return fmt.Errorf("%s has neither %s nor %s: name the data folder with --data", dir, serverFile, beaconFile)
	}
	if hasServer {
		_, err = readKeys(dir)
	}
	if hasBeacon && err == nil {
		_, err = readBeaconKeys(dir)
	}
	return err
}

// Restore makes a data folder from a backup, and returns the names in it. The folder must be new or empty, and stays
// so after an error. If root restores, the files belong to the folder's owner.
func Restore(path, data string) (restored []string, err error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	entries, _ := os.ReadDir(data)
	if len(entries) > 0 {
		return nil, fmt.Errorf("--data %s is not empty: move it away, or choose another folder", data)
	}
	err = os.MkdirAll(data, 0o700)
	if err != nil {
		return nil, fmt.Errorf("--data %s cannot be a data folder: %w", data, err)
	}
	temp, err := os.MkdirTemp(data, ".restore-*")
	if err != nil {
		return nil, fmt.Errorf("--data %s cannot be a data folder: %w", data, err)
	}
	defer os.RemoveAll(temp)
	restored, err = unpackBackup(f, temp)
	if err == nil {
		err = prepareAllRestored(temp)
	}
	if err != nil {
		return nil, fmt.Errorf("%s cannot be restored: %s", path, strings.ReplaceAll(err.Error(), temp+string(filepath.Separator), ""))
	}
	err = filepath.WalkDir(temp, func(path string, _ fs.DirEntry, err error) error { // each folder before what inherits from it
		return cmp.Or(err, keyfile.InheritOwner(path))
	})
	if err != nil {
		return nil, fmt.Errorf("the owner of --data %s cannot be given the files (%w): restore as that user", data, err)
	}
	for _, name := range slices.Backward(restored) { // the first keys last: without them, no server starts beside the rest
		err = os.Rename(filepath.Join(temp, name), filepath.Join(data, name))
		if err != nil {
			return nil, err
		}
	}
	return restored, keyfile.SyncEntry(filepath.Join(data, restored[0]))
}

var errNoBackup = errors.New("it is not a file that `lgos-sim backup` wrote")

func unpackBackup(in io.Reader, dir string) (names []string, err error) {
	unpacked, err := gzip.NewReader(in)
	if err != nil {
		return nil, errNoBackup
	}
	archive := tar.NewReader(unpacked)
	first, err := archive.Next()
	if err != nil || first.Name != formatEntry {
		return nil, errNoBackup
	}
	format, _ := io.ReadAll(io.LimitReader(archive, 16))
	if string(format) != backupFormat && string(format) != spacesFormat {
		return nil, fmt.Errorf("it has format %q, and this release reads formats 1 and 2", strings.TrimSpace(string(format)))
	}
	for {
		entry, err := archive.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		if err == nil {
			err = unpackEntry(entry, archive, dir)
		}
		if err != nil {
			return nil, fmt.Errorf("it is damaged or incomplete (%w)", err)
		}
		name, _, _ := strings.Cut(entry.Name, "/")
		if !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	_, err = io.Copy(io.Discard, io.LimitReader(unpacked, maxKeyFile)) // gzip verifies its checksum at the end
	if err != nil {
		return nil, fmt.Errorf("it is damaged or incomplete (%w)", err)
	}
	if !slices.ContainsFunc(names, func(name string) bool { return slices.Contains(keyFiles, name) }) {
		return nil, errors.New("it holds no keys")
	}
	return names, nil
}

func unpackEntry(entry *tar.Header, content io.Reader, dir string) error {
	name := entry.Name
	parts := strings.Split(name, "/")
	if len(parts) == 3 && parts[0] == spacesFolder && isSpaceFolder(parts[1]) {
		dir, name = filepath.Join(dir, spacesFolder, parts[1]), parts[2]
	}
	isKeyFile := slices.Contains(keyFiles, name) && entry.Size <= maxKeyFile
	isStore := name == beaconStore && entry.Size <= maxStore
	if entry.Typeflag != tar.TypeReg || !isKeyFile && !isStore {
		return fmt.Errorf("it has the unexpected entry %.60q of %d bytes", entry.Name, entry.Size)
	}
	err := os.MkdirAll(dir, 0o700)
	if err != nil {
		return err
	}
	f, err := os.OpenFile(filepath.Join(dir, name), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(f, content)
	return errors.Join(err, f.Sync(), f.Close())
}

// prepareAllRestored prepares the first space and the founded ones, and syncs the folders of those.
func prepareAllRestored(data string) error {
	err := prepareRestored(data)
	if err != nil {
		return err
	}
	founded, err := FoundedFolders(data)
	for _, folder := range founded {
		dir := filepath.Join(data, folder)
		err = errors.Join(prepareRestored(dir), keyfile.SyncEntry(filepath.Join(dir, beaconFile)), keyfile.SyncEntry(dir))
		if err != nil {
			break
		}
	}
	return err
}

// prepareRestored checks the files of one space, and keeps the beacon from vouching for what it has acknowledged since the backup.
func prepareRestored(dir string) error {
	err := checkKeyFiles(dir)
	if err != nil {
		return err
	}
	k, err := readBeaconKeys(dir)
	if err == nil && k.FirstStart {
		k.FirstStart = false
		err = keyfile.Write(filepath.Join(dir, beaconFile), k)
		if err != nil {
			return err
		}
	}
	err = withdrawFirstStarts(dir)
	if err != nil {
		return err
	}
	store := filepath.Join(dir, beaconStore)
	if !exists(store) {
		return nil
	}
	return native.MarkRestored(store)
}
