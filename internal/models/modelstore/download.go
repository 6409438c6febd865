//go:build !lean

package modelstore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"time"

	"github.com/gofrs/flock"
)

const (
	attempts = 3 // that fail in a row without getting further
	maxWaits = 6 // the same, if the hub says each time when to come back
	maxWait  = 10 * time.Minute
	lockPoll = 20 * time.Millisecond
)

// transientError is a failure after which another request may succeed.
type transientError struct {
	error
	wait time.Duration // as the server says; 0 if it does not
}

// download gets a file from the hub. The file appears under its name only when it is complete and verified.
func (s *Store) download(ctx context.Context, m Model, f File) error {
	hub, err := newHubClient(s.Endpoint, s.token)
	if err != nil {
		return err
	}
	path := s.Path(m, f)
	dir := filepath.Dir(path)
	err = os.MkdirAll(dir, 0o755)
	if err != nil {
		return err
	}
	// The lock only saves work, so a file system without locks does no harm.
	lock := flock.New(filepath.Join(dir, ".lock"), flock.SetPermissions(0o666))
	locked, err := lock.TryLock()
	if !locked && err == nil {
		s.notice("waiting for another process that downloads " + m.Name)
		locked, _ = lock.TryLockContext(ctx, lockPoll)
	}
	if locked {
		defer lock.Unlock()
		if s.read(m, f, io.Discard) == nil { // another process has just downloaded it
			return nil
		}
		removeStalePartials(dir, m)
	}
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	part, err := openPartial(dir, f, locked)
	if err != nil {
		return err
	}
	defer part.close()
	if s.Observer.Downloading != nil {
		s.Observer.Downloading(m, f)
	}
	if s.Observer.Transfer != nil {
		update, done := s.Observer.Transfer(f.Path, f.Size)
		defer done()
		part.progress = update
		update(part.size)
	}
	t := &transfer{store: s, hub: hub, source: hub.locate(m, f), file: f, part: part}
	err = t.run(ctx)
	switch {
	case err == nil:
		return part.rename(path)
	case ctx.Err() != nil:
		return context.Cause(ctx)
	}
	return fmt.Errorf("%s: %s", t.source.Redacted(), s.redact(err.Error()))
}

func (s *Store) notice(line string) {
	if s.Observer.Notice != nil {
		s.Observer.Notice(s.redact(line))
	}
}

// transfer is the download of one file.
type transfer struct {
	store  *Store
	hub    *hubClient
	source *url.URL
	file   File
	part   *partial
}

// run makes requests until the partial file is the right file.
func (t *transfer) run(ctx context.Context) error {
	return t.store.retry(ctx, t.file.Path, func() int64 { return t.part.size }, func() error { return t.attempt(ctx) })
}

// retry repeats an attempt that fails for a transient reason. Failures count only while there is no progress.
func (s *Store) retry(ctx context.Context, path string, progress func() int64, attempt func() error) error {
	furthest := progress()
	failures, waits := 0, 0
	for {
		err := attempt()
		failure, transient := errors.AsType[transientError](err)
		if !transient || ctx.Err() != nil {
			return err
		}
		pause := s.Backoff
		switch {
		case progress() > furthest:
			furthest = progress()
			failures, waits = 0, 0
		case failure.wait > maxWait:
			return fmt.Errorf("%w; the server asks for a pause of over %v", err, maxWait)
		case failure.wait > 0:
			waits++
			pause = failure.wait
		default:
			failures++
		}
		if failures == attempts || waits == maxWaits {
			return err
		}
		s.notice(fmt.Sprintf("%s: %v; trying again in %v", path, err, pause))
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-time.After(pause):
		}
	}
}

// attempt gets what the partial file lacks, and verifies the whole.
func (t *transfer) attempt(ctx context.Context) error {
	resumed := t.part.size > 0
	if t.part.size < t.file.Size {
		err := t.request(ctx)
		if err != nil {
			return err
		}
	}
	err := t.part.verify(t.file)
	if !errors.Is(err, ErrDamaged) {
		return err
	}
	if resumed {
		return t.restart(fmt.Errorf("the resumed download %w", err))
	}
	return cmp.Or(t.part.clear(), fmt.Errorf("the response %w", err))
}

// restart discards the partial file, so that the next attempt asks for the whole file.
func (t *transfer) restart(why error) error {
	return cmp.Or(t.part.clear(), error(transientError{error: why}))
}

// request makes one request, and appends its body to the partial file.
func (t *transfer) request(ctx context.Context) error {
	timeout := t.store.Timeout
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	stall := time.AfterFunc(timeout, func() {
		cancel(fmt.Errorf("nothing arrived for %v (HF_HUB_DOWNLOAD_TIMEOUT)", timeout))
	})
	defer stall.Stop()
	body, err := t.hub.get(ctx, t.source, t.part.size, t.store.notice)
	if errors.Is(err, errRange) {
		return t.restart(err)
	}
	if err != nil {
		return err
	}
	defer body.Close()
	if body.start == 0 {
		err = t.part.clear()
	}
	if err != nil {
		return err
	}
	watched := notifyingReader{body, func() { stall.Reset(timeout) }}
	_, err = io.Copy(t.part, io.LimitReader(watched, t.file.Size+1-body.start))
	_, local := errors.AsType[*fs.PathError](err)
	switch {
	case local:
		return err
	case err != nil:
		return transientError{error: cmp.Or(context.Cause(ctx), err)}
	case t.part.size < t.file.Size && body.mayBeShort:
		return transientError{error: fmt.Errorf("the response ends at byte %d of %d", t.part.size, t.file.Size)}
	}
	return nil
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
