//go:build !lean

package modelstore

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

const weights = "these are the right weights"

func tiny() Model {
	return Model{"text.tiny", "owner/tiny", "abc", []File{{"onnx/weights", int64(len(weights)), fmt.Sprintf("%x", sha256.Sum256([]byte(weights)))}}}
}

// hub returns an empty store whose hub answers with serve, the path of its one file, and the count of requests.
func hub(t *testing.T, serve http.HandlerFunc) (*Store, string, *atomic.Int32) {
	requests := &atomic.Int32{}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		requests.Add(1)
		serve(w, r)
	}))
	t.Cleanup(server.Close)
	s := &Store{Folder: t.TempDir(), Endpoint: server.URL + "/mirror/", Timeout: time.Hour}
	return s, s.Path(tiny(), tiny().Files[0]), requests
}

// honest redirects to the content, as Hugging Face does.
func honest(w http.ResponseWriter, r *http.Request) {
	switch r.URL.Path {
	case "/mirror/owner/tiny/resolve/abc/onnx/weights":
		http.Redirect(w, r, "/content", http.StatusFound)
	case "/content":
		io.WriteString(w, weights)
	default:
		http.NotFound(w, r)
	}
}

func body(text string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) { io.WriteString(w, text) }
}

func status(code int) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(code) }
}

// half announces the file and sends its start.
func half(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Length", fmt.Sprint(len(weights)))
	io.WriteString(w, weights[:10])
	w.(http.Flusher).Flush()
}

func stalling(w http.ResponseWriter, r *http.Request) {
	half(w, r)
	<-r.Context().Done()
}

func mustLoad(t *testing.T, s *Store) {
	t.Helper()
	if files, err := s.Load(t.Context(), tiny()); err != nil || string(files["onnx/weights"]) != weights {
		t.Errorf("got %q, %v", files, err)
	}
}

func mustSay(t *testing.T, err error, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if err == nil || !strings.Contains(err.Error(), part) {
			t.Errorf("got %v, want an error with %q", err, part)
		}
	}
}

// beside lists the folder of a file, without the lock.
func beside(path string) (names []string) {
	entries, _ := os.ReadDir(filepath.Dir(path))
	for _, e := range entries {
		if e.Name() != ".lock" {
			names = append(names, e.Name())
		}
	}
	return names
}

func write(t *testing.T, path, content string) {
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(content), 0o644)); err != nil {
		t.Fatal(err)
	}
}

// TestOneDownloadServesAll has stores that share only the folder, like those of several processes.
func TestOneDownloadServesAll(t *testing.T) {
	s, path, requests := hub(t, honest)
	write(t, filepath.Join(filepath.Dir(path), partialPrefix+"1"), "left by a killed process")
	if err := s.Check(tiny()); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("before the download: %v", err)
	}
	var all sync.WaitGroup
	for range 8 {
		own := *s
		all.Go(func() { mustLoad(t, &own) })
	}
	all.Wait()
	s.Offline = true
	mustLoad(t, s)
	if err := s.Check(tiny()); err != nil || requests.Load() != 2 || fmt.Sprint(beside(path)) != "[weights]" {
		t.Errorf("%v; %d requests, want one and its redirect; the folder has %v", err, requests.Load(), beside(path))
	}
}

func TestFailedDownloadLeavesNothing(t *testing.T) {
	for name, c := range map[string]struct {
		serve    http.HandlerFunc
		want     string
		requests int32
	}{
		"poisoned":  {body(strings.ToUpper(weights)), "its SHA-256 is", 1},
		"truncated": {body(weights[:10]), "it has 10 bytes, not 27", 1},
		"too long":  {body(weights + strings.Repeat("x", 1<<16)), "it has more than 27 bytes", 1},
		"absent":    {status(404), "status 404 Not Found", 1},
		"busy":      {status(503), "status 503", attempts},
	} {
		t.Run(name, func(t *testing.T) {
			s, path, requests := hub(t, c.serve)
			_, err := s.Load(t.Context(), tiny())
			mustSay(t, err, c.want, path, "lgos-sim models fetch text.tiny", FolderVariable)
			if requests.Load() != c.requests || len(beside(path)) > 0 {
				t.Errorf("%d requests, want %d; the folder has %v", requests.Load(), c.requests, beside(path))
			}
		})
	}
}

func TestDownloadIsRetried(t *testing.T) {
	var failed atomic.Bool
	s, _, _ := hub(t, func(w http.ResponseWriter, r *http.Request) {
		if failed.Swap(true) {
			honest(w, r)
		} else {
			half(w, r)
		}
	})
	mustLoad(t, s)
}

func TestStalledDownloadEnds(t *testing.T) {
	s, _, _ := hub(t, stalling)
	s.Timeout = 20 * time.Millisecond
	mustSay(t, s.Fetch(t.Context(), tiny()), "nothing arrived for 20ms")

	ctx, cancel := context.WithCancelCause(t.Context())
	interrupted := errors.New("interrupted")
	s, path, _ := hub(t, func(w http.ResponseWriter, r *http.Request) { cancel(interrupted); stalling(w, r) })
	if err := s.Fetch(ctx, tiny()); err != interrupted || slices.Contains(beside(path), "weights") {
		t.Errorf("got %v; the folder has %v", err, beside(path))
	}
}

func TestDamagedFileIsRefusedUntilFetched(t *testing.T) {
	for _, content := range []string{"", weights[:10], strings.ToUpper(weights), weights + "x"} {
		s, path, requests := hub(t, honest)
		write(t, path, content)
		_, err := s.Load(t.Context(), tiny())
		mustSay(t, err, path, "lgos-sim models fetch text.tiny")
		if kept, _ := os.ReadFile(path); !errors.Is(s.Check(tiny()), ErrDamaged) || string(kept) != content || requests.Load() > 0 {
			t.Errorf("%q: the check says %v; the file has %q after %d requests", content, s.Check(tiny()), kept, requests.Load())
		}
		if err := s.Fetch(t.Context(), tiny()); err != nil {
			t.Error(err)
		}
		mustLoad(t, s)
	}
}

func TestEnvironment(t *testing.T) {
	mirror, path, requests := hub(t, honest)
	open := func(variables ...string) (*Store, error) {
		t.Setenv(FolderVariable, mirror.Folder)
		t.Setenv("HF_ENDPOINT", mirror.Endpoint)
		t.Setenv("HF_HUB_OFFLINE", "0")
		t.Setenv("HF_TOKEN", "")
		t.Setenv("HF_HUB_DOWNLOAD_TIMEOUT", "")
		for _, v := range variables {
			name, value, _ := strings.Cut(v, "=")
			t.Setenv(name, value)
		}
		return FromEnvironment("")
	}
	for variable, want := range map[string]string{
		"HF_HUB_OFFLINE=true":          "HF_HUB_OFFLINE is set",
		"HF_TOKEN=two\nlines":          "HF_TOKEN has a character",
		"HF_ENDPOINT=mirror":           "HF_ENDPOINT is not an address",
		"HF_HUB_DOWNLOAD_TIMEOUT=soon": "HF_HUB_DOWNLOAD_TIMEOUT=soon is not",
	} {
		s, err := open(variable)
		if err == nil {
			err = s.Fetch(t.Context(), tiny())
		}
		mustSay(t, err, want)
	}
	if requests.Load() > 0 {
		t.Errorf("%d requests", requests.Load())
	}

	s, _ := open("HF_ENDPOINT=" + strings.Replace(mirror.Endpoint, "//", "//user:secret@", 1) + "elsewhere")
	if err := s.Fetch(t.Context(), tiny()); err == nil || strings.Contains(err.Error(), "secret") {
		t.Errorf("want an error without the password, got %v", err)
	}
	s, _ = open()
	if mustLoad(t, s); len(beside(path)) != 1 {
		t.Errorf("%s is missing", path)
	}
	if s, _ = FromEnvironment("given"); s.Folder != "given" {
		t.Errorf("the folder is %s", s.Folder)
	}
}
