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

var (
	keyFiles   = []string{serverFile, beaconFile}
	savedFiles = []string{serverFile, beaconFile, beaconStore}
)

func addEntry(archive *tar.Writer, name string, size int64, content io.Reader) error {
	err := archive.WriteHeader(&tar.Header{Name: filepath.ToSlash(name), Size: size, Mode: 0o600, ModTime: time.Now()})
	if err == nil {
		_, err = io.CopyN(archive, content, size)
	}
	crashPoint()
	return err
}

// addFile adds the file at a path below a folder, under that path.
func addFile(archive *tar.Writer, dir, name string) error {
	f, err := os.Open(filepath.Join(dir, name))
	if err != nil {
		return err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return err
	}
	return addEntry(archive, name, info.Size(), f)
}

var errNoBackup = errors.New("it is not a file that `lgos-sim backup` wrote")

// unpackBackup writes the files of a backup into a folder. If that fails for the folder's sake, the error is a writeError.
func unpackBackup(in io.Reader, dir string) error {
	unpacked, err := gzip.NewReader(in)
	if err != nil {
		return errNoBackup
	}
	archive := tar.NewReader(unpacked)
	first, err := archive.Next()
	if err != nil || first.Name != formatEntry {
		return errNoBackup
	}
	format, _ := io.ReadAll(io.LimitReader(archive, 16))
	if string(format) != backupFormat && string(format) != spacesFormat {
		return fmt.Errorf("it has format %q, and this release reads formats 1 and 2", strings.TrimSpace(string(format)))
	}
	err = unpackEntries(archive, dir)
	if err == nil {
		_, err = io.Copy(io.Discard, io.LimitReader(unpacked, maxKeyFile)) // gzip verifies its checksum at the end
	}
	if err == nil || isWriteError(err) {
		return err
	}
	return fmt.Errorf("it is damaged or incomplete (%w)", err)
}

func unpackEntries(archive *tar.Reader, dir string) error {
	for {
		entry, err := archive.Next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err == nil {
			err = unpackEntry(entry, archive, dir)
		}
		if err != nil {
			return err
		}
	}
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
	err := saveNew(filepath.Join(dir, name), entry.Size, content)
	if errors.Is(err, fs.ErrExist) {
		return fmt.Errorf("it has the entry %q twice", entry.Name)
	}
	return err
}

// writeError is an error of the disk that takes a copy, and says nothing about the original.
type writeError struct{ error }

func (e writeError) Unwrap() error { return e.error }

func isWriteError(err error) bool {
	_, is := errors.AsType[writeError](err)
	return is
}

// markingWriter returns each error as a writeError.
type markingWriter struct{ to io.Writer }

func (w markingWriter) Write(b []byte) (int, error) {
	n, err := w.to.Write(b)
	if err != nil {
		return n, writeError{err}
	}
	return n, nil
}

// saveNew writes a new file, and syncs it. Each error that does not come from reading the content is a writeError.
func saveNew(path string, size int64, content io.Reader) error {
	err := os.MkdirAll(filepath.Dir(path), 0o700)
	if err != nil {
		return writeError{err}
	}
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return writeError{err}
	}
	crashPoint()
	_, err = io.CopyN(markingWriter{f}, content, size)
	closing := errors.Join(f.Sync(), f.Close())
	if err == nil && closing != nil {
		return writeError{closing}
	}
	return err
}

// crashPoint is called between the steps of Backup and Restore that change files. A test ends its process there.
var crashPoint = func() {}
