package modelstore

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
)

// FolderVariable is the environment variable that replaces the cache folder.
const FolderVariable = "LGOS_MODELS"

// Store is a folder of models, and the hub from which it gets those that are missing. Several processes may use one folder
// at the same time.
type Store struct {
	Folder   string        // a model's files are in Folder/OWNER/REPOSITORY
	Endpoint string        // the hub's address
	Offline  bool          // never download
	Timeout  time.Duration // a download fails when nothing has arrived for this long
	Backoff  time.Duration // the pause before a failed download is tried again
	Observer Observer

	token string // for the hub alone; it must appear in no message
}

// Observer is told about downloads. Any of its functions may be nil.
type Observer struct {
	// Downloading is called before a file is downloaded.
	Downloading func(Model, File)
	// Notice receives a line that says why a download waits or starts again.
	Notice func(string)
	// Transfer starts a display of progress. update receives the bytes that the store has, and done ends the display.
	Transfer func(name string, size int64) (update func(have int64), done func())
}

// FromEnvironment returns the store in folder or, if that is empty, in $LGOS_MODELS or the user's cache folder. It reads
// HF_ENDPOINT, HF_TOKEN, HF_HUB_OFFLINE and HF_HUB_DOWNLOAD_TIMEOUT as Hugging Face's own client does.
func FromEnvironment(folder string) (*Store, error) {
	s := &Store{
		Folder:   cmp.Or(folder, os.Getenv(FolderVariable)),
		Endpoint: cmp.Or(os.Getenv("HF_ENDPOINT"), "https://huggingface.co"),
		Offline:  slices.Contains([]string{"1", "ON", "YES", "TRUE"}, strings.ToUpper(os.Getenv("HF_HUB_OFFLINE"))),
		Timeout:  30 * time.Second,
		Backoff:  2 * time.Second,
		token:    strings.TrimSpace(os.Getenv("HF_TOKEN")),
	}
	if text := os.Getenv("HF_HUB_DOWNLOAD_TIMEOUT"); text != "" {
		seconds, err := strconv.ParseUint(text, 10, 32)
		if err != nil || seconds == 0 {
			return nil, fmt.Errorf("HF_HUB_DOWNLOAD_TIMEOUT=%s is not a positive whole number of seconds", text)
		}
		s.Timeout = time.Duration(seconds) * time.Second
	}
	if s.Folder == "" {
		cache, err := os.UserCacheDir()
		if err != nil {
			return nil, fmt.Errorf("there is no cache folder for models (%w): set %s to a folder", err, FolderVariable)
		}
		s.Folder = filepath.Join(cache, "lgos-sim", "models")
	}
	return s, nil
}

// Path returns where a file is kept.
func (s *Store) Path(m Model, f File) string {
	return filepath.Join(s.Folder, filepath.FromSlash(m.Name), filepath.FromSlash(f.Path))
}

// ErrDamaged is wrapped by the error for a file with the wrong size or hash.
var ErrDamaged = errors.New("is damaged or is another file")

// Check verifies a model's files in the folder, and downloads nothing. The error wraps ErrDamaged if a file is wrong, and
// otherwise fs.ErrNotExist if one is missing.
func (s *Store) Check(m Model) (missing error) {
	for _, f := range m.Files {
		switch err := s.read(m, f, io.Discard); {
		case errors.Is(err, fs.ErrNotExist):
			missing = cmp.Or(missing, err)
		case err != nil:
			return err
		}
	}
	return missing
}

// Fetch downloads the files of a model that are missing or damaged.
func (s *Store) Fetch(ctx context.Context, m Model) error {
	for _, f := range m.Files {
		err := s.read(m, f, io.Discard)
		if errors.Is(err, fs.ErrNotExist) || errors.Is(err, ErrDamaged) {
			err = s.get(ctx, m, f)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// Load returns the contents of a model's files by path, and downloads those that are missing. It hashes the very bytes
// that it returns. It refuses a damaged file and leaves it in place, since the user may have put it there.
func (s *Store) Load(ctx context.Context, m Model) (map[string][]byte, error) {
	files := map[string][]byte{}
	for _, f := range m.Files {
		content := bytes.NewBuffer(make([]byte, 0, f.Size))
		err := s.read(m, f, content)
		if errors.Is(err, fs.ErrNotExist) {
			if err = s.get(ctx, m, f); err == nil {
				err = s.read(m, f, content)
			}
		}
		if err != nil {
			return nil, err
		}
		files[f.Path] = content.Bytes()
	}
	return files, nil
}

// read copies a file of the folder to w and verifies it.
func (s *Store) read(m Model, f File, w io.Writer) error {
	path := s.Path(m, f)
	if info, err := os.Stat(path); err == nil && !info.Mode().IsRegular() {
		return fmt.Errorf("%s is not a regular file: remove it", path)
	}
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer file.Close()
	if err = f.copy(w, file); errors.Is(err, ErrDamaged) {
		if m.Job == "" { // a model that the user named
			return fmt.Errorf("%s %w. To replace it, delete it", path, err)
		}
		return fmt.Errorf("%s %w. To replace it: lgos-sim models fetch %s", path, err, m.Job)
	}
	return err
}

// copy copies r to w and verifies that it is the file. It reads at most one byte more than the file has.
func (f File) copy(w io.Writer, r io.Reader) error {
	hash := sha256.New()
	n, err := io.Copy(io.MultiWriter(w, hash), io.LimitReader(r, f.Size+1))
	switch sum := hex.EncodeToString(hash.Sum(nil)); {
	case err != nil:
		return err
	case n < f.Size:
		return fmt.Errorf("%w: it has %d bytes, not %d", ErrDamaged, n, f.Size)
	case n > f.Size:
		return fmt.Errorf("%w: it has more than %d bytes", ErrDamaged, f.Size)
	case sum != f.SHA256:
		return fmt.Errorf("%w: its SHA-256 is %s, not %s", ErrDamaged, sum, f.SHA256)
	}
	return nil
}

// get downloads a file if that is allowed.
func (s *Store) get(ctx context.Context, m Model, f File) error {
	err := errors.New("HF_HUB_OFFLINE is set")
	if !s.Offline {
		err = s.download(ctx, m, f)
	}
	if err == nil || ctx.Err() != nil && errors.Is(err, context.Cause(ctx)) {
		return err
	}
	if m.Job == "" {
		return fmt.Errorf("cannot download %s: %w", s.Path(m, f), err)
	}
	return fmt.Errorf("cannot download %s: %w. Run `lgos-sim models fetch %s` with access to Hugging Face or to a mirror in HF_ENDPOINT, or set %s to a folder that holds %s/%s",
		s.Path(m, f), err, m.Job, FolderVariable, m.Name, f.Path)
}
