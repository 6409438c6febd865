// Package keyfile stores secrets as JSON files that only their owner can read and that survive a crash whole.
package keyfile

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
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
	f, err := os.CreateTemp(filepath.Dir(path), "."+filepath.Base(path)+"-*")
	if err != nil {
		return err
	}
	defer os.Remove(f.Name())
	_, err = f.Write(append(b, '\n'))
	if err := errors.Join(err, f.Sync(), f.Close()); err != nil {
		return err
	}
	if err := os.Rename(f.Name(), path); err != nil {
		return err
	}
	return SyncEntry(path)
}

// Read decodes a file into value, and then calls check. The error for a missing file is fs.ErrNotExist.
func Read(path string, value any, check func() error) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	b, err := io.ReadAll(io.LimitReader(f, maxBytes))
	if err != nil {
		return err
	}
	if err = json.Unmarshal(b, value); err == nil {
		err = check()
	}
	if err != nil {
		return fmt.Errorf("%s cannot be used (%w): restore it from a backup, or choose another --data folder", path, err)
	}
	return nil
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
