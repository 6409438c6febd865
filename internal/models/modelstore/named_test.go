//go:build !lean

package modelstore

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestNamedModelIsPinned has a hub that states the hash of one file, as it does for large ones, and not of the other.
func TestNamedModelIsPinned(t *testing.T) {
	commit := strings.Repeat("ab", 20)
	s, _, requests := hub(t, func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("X-Repo-Commit", commit)
		switch r.Method + " " + strings.TrimPrefix(r.URL.Path, "/mirror") {
		case "HEAD /a/b/resolve/main/small", "GET /a/b/resolve/main/small", "GET /a/b/resolve/" + commit + "/small":
			fmt.Fprint(w, "words")
		case "HEAD /a/b/resolve/" + commit + "/large":
			w.Header().Set("X-Linked-Etag", fmt.Sprintf(`"%x"`, sha256.Sum256([]byte("weights"))))
			w.Header().Set("X-Linked-Size", "7")
			http.Redirect(w, r, "/storage", http.StatusFound)
		case "GET /a/b/resolve/" + commit + "/large":
			fmt.Fprint(w, "weights")
		default:
			http.NotFound(w, r)
		}
	})
	paths := []string{"small", "large"}
	_, err := s.LoadNamed(t.Context(), "a/absent", paths)
	mustSay(t, err, "small of a/absent", "404")
	for range 2 {
		files, err := s.LoadNamed(t.Context(), "a/b", paths)
		if err != nil || string(files["small"]) != "words" || string(files["large"]) != "weights" {
			t.Fatalf("got %q, %v", files, err)
		}
		if s.Offline && requests.Load() > 0 {
			t.Error("the second use asked the hub")
		}
		s.Offline = true
		requests.Store(0)
	}
	folder := filepath.Join(s.Folder, "named", "main", "a", "b")
	write(t, filepath.Join(folder, "large"), "altered")
	_, err = s.LoadNamed(t.Context(), "a/b", paths)
	mustSay(t, err, "is damaged", "delete it")
	os.Truncate(filepath.Join(folder, pinsFile), 9)
	_, err = s.LoadNamed(t.Context(), "a/b", paths)
	mustSay(t, err, "pins.json is damaged")
}

// TestRenamedModelOnBusyHub has a hub that first refuses, and then redirects a former name to the present one.
func TestRenamedModelOnBusyHub(t *testing.T) {
	refusals := []int{http.StatusTooManyRequests, http.StatusBadGateway}
	s, _, _ := hub(t, func(w http.ResponseWriter, r *http.Request) {
		switch {
		case len(refusals) > 0:
			w.WriteHeader(refusals[0])
			refusals = refusals[1:]
		case strings.Contains(r.URL.Path, "/former/"):
			http.Redirect(w, r, strings.Replace(r.URL.Path, "/former/", "/present/", 1), http.StatusTemporaryRedirect)
		default:
			w.Header().Set("X-Linked-Etag", strings.Repeat("ab", sha256.Size))
			w.Header().Set("X-Linked-Size", "100000000")
			http.Redirect(w, r, "/storage", http.StatusFound)
		}
	})
	f, _, err := s.describe(t.Context(), Model{Name: "a/former", Revision: "main"}, "large")
	if err != nil || f.Size != 100_000_000 {
		t.Errorf("got %+v, %v", f, err)
	}
}
