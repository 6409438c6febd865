//go:build !lean

package modelstore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/gofrs/flock"
)

const (
	attempts      = 3
	lockPoll      = 20 * time.Millisecond
	partialPrefix = ".partial-"
)

// download gets a file from the hub. The file appears under its name only when it is complete and verified.
func (s *Store) download(ctx context.Context, m Model, f File) error {
	hub, err := url.Parse(s.Endpoint)
	if err != nil || hub.Host == "" || hub.Scheme != "http" && hub.Scheme != "https" {
		return errors.New("HF_ENDPOINT is not an address that starts with http:// or https://")
	}
	source, path := hub.JoinPath(m.Name, "resolve", m.Revision, f.Path), s.Path(m, f)
	dir := filepath.Dir(path)
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	// The lock only saves work, so a file system without locks does no harm.
	lock := flock.New(filepath.Join(dir, ".lock"), flock.SetPermissions(0o666))
	if locked, _ := lock.TryLockContext(ctx, lockPoll); locked {
		defer lock.Unlock()
		if s.read(m, f, io.Discard) == nil { // another process has just downloaded it
			return nil
		}
		removePartial(dir)
	}
	if s.Downloading != nil {
		s.Downloading(m, f)
	}
	for n := 1; ; n++ {
		transient, err := s.attempt(ctx, source, path, f)
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		if err == nil {
			return nil
		}
		if !transient || n == attempts {
			return fmt.Errorf("%s: %w", source.Redacted(), err)
		}
		select {
		case <-ctx.Done():
		case <-time.After(s.Backoff):
		}
	}
}

// removePartial removes what killed downloads have left in a folder.
func removePartial(dir string) {
	entries, _ := os.ReadDir(dir)
	for _, e := range entries {
		if strings.HasPrefix(e.Name(), partialPrefix) {
			os.Remove(filepath.Join(dir, e.Name()))
		}
	}
}

// attempt makes one request, and reports whether its failure may pass. The default client honours HTTPS_PROXY and NO_PROXY.
func (s *Store) attempt(ctx context.Context, source *url.URL, path string, f File) (transient bool, err error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	stall := time.AfterFunc(s.Timeout, func() {
		cancel(fmt.Errorf("nothing arrived for %v (HF_HUB_DOWNLOAD_TIMEOUT)", s.Timeout))
	})
	defer stall.Stop()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, source.String(), nil)
	if err != nil {
		return false, err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return true, cmp.Or(context.Cause(ctx), errors.Unwrap(err), err) // the outer error only repeats the address
	}
	defer response.Body.Close()
	if code := response.StatusCode; code != http.StatusOK {
		return code >= 500 || code == http.StatusTooManyRequests, fmt.Errorf("status %d %s", code, http.StatusText(code))
	}
	err = writeVerified(path, f, notifyingReader{response.Body, func() { stall.Reset(s.Timeout) }})
	if errors.Is(err, ErrDamaged) {
		return false, fmt.Errorf("the response %w", err)
	}
	if _, local := errors.AsType[*fs.PathError](err); local || err == nil {
		return false, err
	}
	return true, cmp.Or(context.Cause(ctx), err)
}

// writeVerified writes r to a temporary file, and renames that to path if it is the right file.
func writeVerified(path string, f File, r io.Reader) error {
	temp, err := os.CreateTemp(filepath.Dir(path), partialPrefix)
	if err != nil {
		return err
	}
	defer os.Remove(temp.Name())
	defer temp.Close()
	if err := f.copy(temp, r); err != nil {
		return err
	}
	temp.Chmod(0o644) // for a shared folder; some file systems have no modes
	if err := cmp.Or(temp.Sync(), temp.Close()); err != nil {
		return err
	}
	return os.Rename(temp.Name(), path)
}

// notifyingReader calls progress after every read.
type notifyingReader struct {
	io.Reader
	progress func()
}

func (r notifyingReader) Read(p []byte) (int, error) {
	defer r.progress()
	return r.Reader.Read(p)
}
