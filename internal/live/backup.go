//go:build !wasm

package live

import (
	"archive/tar"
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

	"github.com/lifegraph-os/lgos-sim/internal/bounded"
	"github.com/lifegraph-os/lgos-sim/internal/live/keyfile"
	"github.com/lifegraph-os/lgos-sim/internal/live/native"
)

// A backup is a gzipped tar archive: first formatEntry, and then those of the key files and the beacon's store that the data
// folder has. The other stores only hold copies.
const (
	formatEntry  = "lgos-backup"
	backupFormat = "1\n"

	maxKeyFile = 1 << 20
	maxStore   = 1 << 40
)

var keyFiles = []string{serverFile, beaconFile}

// Backup writes a data folder to a new file, also while its server runs. It returns the names of the files that it has saved.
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
	add := func(name string, size int64, content io.Reader) error {
		err := archive.WriteHeader(&tar.Header{Name: name, Size: size, Mode: 0o600, ModTime: time.Now()})
		if err == nil {
			_, err = io.CopyN(archive, content, size)
		}
		if err != nil {
			return fmt.Errorf("%s cannot be saved: %w", name, err)
		}
		return nil
	}
	err = checkKeyFiles(data)
	if err == nil {
		err = add(formatEntry, int64(len(backupFormat)), strings.NewReader(backupFormat))
	}
	for _, name := range []string{serverFile, beaconFile, beaconStore} {
		path := filepath.Join(data, name)
		if err != nil || !exists(path) {
			continue
		}
		saved = append(saved, name)
		if name == beaconStore {
			err = native.Snapshot(path, func(size int64, content io.Reader) error { return add(name, size, content) })
			continue
		}
		var content []byte
		content, err = bounded.ReadFile(path, bounded.Limit{Bytes: maxKeyFile, Of: "a file of keys"})
		if err == nil {
			err = add(name, int64(len(content)), strings.NewReader(string(content)))
		}
	}
	return saved, err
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

// Restore makes a data folder from a backup, and returns the names of its files. The folder must be new or empty, and stays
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
		err = prepareRestored(temp)
	}
	if err != nil {
		return nil, fmt.Errorf("%s cannot be restored: %s", path, strings.ReplaceAll(err.Error(), temp+string(filepath.Separator), ""))
	}
	for _, name := range slices.Concat([]string{"."}, restored) { // temp first, from which its files inherit
		err = keyfile.InheritOwner(filepath.Join(temp, name))
		if err != nil {
			return nil, fmt.Errorf("the owner of --data %s cannot be given the files (%w): restore as that user", data, err)
		}
	}
	for _, name := range slices.Backward(restored) { // the store first: without its keys, no server starts beside it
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
	if string(format) != backupFormat {
		return nil, fmt.Errorf("it has format %q, and this release reads format 1", strings.TrimSpace(string(format)))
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
		names = append(names, entry.Name)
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
	isKeyFile := slices.Contains(keyFiles, entry.Name) && entry.Size <= maxKeyFile
	isStore := entry.Name == beaconStore && entry.Size <= maxStore
	if entry.Typeflag != tar.TypeReg || !isKeyFile && !isStore {
		return fmt.Errorf("it has the unexpected entry %.60q of %d bytes", entry.Name, entry.Size)
	}
	f, err := os.OpenFile(filepath.Join(dir, entry.Name), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(f, content)
	return errors.Join(err, f.Sync(), f.Close())
}

// prepareRestored checks the files, and keeps the beacon from vouching for what it has acknowledged since the backup.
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
