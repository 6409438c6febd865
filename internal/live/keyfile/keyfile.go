// Package keyfile stores secrets as JSON files that only their owner can read and that survive a crash whole.
package keyfile

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
)

const maxBytes = 1 << 20

// Write replaces a file atomically, with mode 0600.
func Write(path string, value any) error {
	b, err := json.MarshalIndent(value, "", "  ")
	if err != nil {
		return err
	}
	return Replace(path, append(b, '\n'), 0o600)
}

// Replace replaces a file atomically.
func Replace(path string, content []byte, mode os.FileMode) error {
	f, err := os.CreateTemp(filepath.Dir(path), "."+filepath.Base(path)+"-*")
	if err != nil {
		return err
	}
	defer os.Remove(f.Name())
	_, err = f.Write(content)
	err = errors.Join(err, f.Chmod(mode), f.Sync(), f.Close())
	if err != nil {
		return err
	}
	if err := os.Rename(f.Name(), path); err != nil {
		return err
	}
	return SyncEntry(path)
}

// Decode decodes a file into value, and then calls check. The error for a missing file is fs.ErrNotExist.
func Decode(path string, value any, check func() error) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	b, err := io.ReadAll(io.LimitReader(f, maxBytes))
	if err != nil {
		return err
	}
	err = json.Unmarshal(bytes.TrimPrefix(b, []byte("\ufeff")), value) // an editor may have added a byte order mark
	if err != nil {
		return err
	}
	return check()
}

// Read is Decode for a file of a data folder, and says what to do about a damaged one.
func Read(path string, value any, check func() error) error {
	err := Decode(path, value, check)
	_, ofSystem := errors.AsType[*fs.PathError](err)
	if err == nil || ofSystem {
		return ExplainDenial(err)
	}
	return &Damage{Path: path, Problem: fmt.Sprintf("cannot be used (%v)", err), Fix: "restore it from a backup, or choose another --data folder"}
}

// Damage is the error for a file of a data folder whose content is wrong, as opposed to one that the system denies. It concerns
// only the space of that file.
type Damage struct {
	Path    string
	Problem string // continues a sentence that begins with Path
	Fix     string // may be empty
}

func (d *Damage) Error() string {
	if d.Fix == "" {
		return d.Path + " " + d.Problem
	}
	return d.Path + " " + d.Problem + ": " + d.Fix
}

// ExplainDenial adds the fix to an error that denies access to a file of a data folder. It returns others unchanged.
func ExplainDenial(err error) error {
	if !errors.Is(err, fs.ErrPermission) {
		return err
	}
	return fmt.Errorf("%w: run as the server's user, and give that user the data folder with chown -R", err)
}

// SyncEntry makes a file's entry in its folder survive a power loss.
func SyncEntry(path string) error {
	if runtime.GOOS == "windows" { // it cannot sync a folder
		return nil
	}
	dir, err := os.Open(filepath.Dir(path))
	if err != nil {
		return err
	}
	return errors.Join(dir.Sync(), dir.Close())
}
