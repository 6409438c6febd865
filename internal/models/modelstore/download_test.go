//go:build !lean

package modelstore

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"
)

const madeUpToken = "hf_madeUpForThisTest"

// headerLog records one header of each request.
type headerLog struct {
	name   string
	mu     sync.Mutex
	values []string
}

func (l *headerLog) around(serve http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		l.mu.Lock()
		l.values = append(l.values, r.Header.Get(l.name))
		l.mu.Unlock()
		serve(w, r)
	}
}

func (l *headerLog) expect(t *testing.T, want ...string) {
	t.Helper()
	l.mu.Lock()
	defer l.mu.Unlock()
	if !slices.Equal(l.values, want) {
		t.Errorf("the requests have the %s %q, want %q", l.name, l.values, want)
	}
}

// inTurn answers each request with the next handler, and all later ones with the last.
func inTurn(handlers ...http.HandlerFunc) http.HandlerFunc {
	var mu sync.Mutex
	return func(w http.ResponseWriter, r *http.Request) {
		mu.Lock()
		serve := handlers[0]
		if len(handlers) > 1 {
			handlers = handlers[1:]
		}
		mu.Unlock()
		serve(w, r)
	}
}

// ranged serves the file as a static host does.
func ranged(w http.ResponseWriter, r *http.Request) {
	http.ServeContent(w, r, "", time.Time{}, strings.NewReader(weights))
}

// dropping is ranged on a link that drops after five bytes.
func dropping(w http.ResponseWriter, r *http.Request) {
	whole := httptest.NewRecorder()
	ranged(whole, r)
	for name, values := range whole.Header() {
		w.Header()[name] = values
	}
	w.WriteHeader(whole.Code)
	io.CopyN(w, whole.Body, 5)
}

func withHeaders(code int, pairs ...string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		for pair := range slices.Chunk(pairs, 2) {
			w.Header().Add(pair[0], pair[1])
		}
		w.WriteHeader(code)
	}
}

// withToken returns the store that the environment describes if it has a token, and the notices of that store.
func withToken(t *testing.T, mock *Store) (*Store, *strings.Builder) {
	t.Setenv("HF_ENDPOINT", mock.Endpoint)
	t.Setenv("HF_HUB_OFFLINE", "")
	t.Setenv("HF_TOKEN", " "+madeUpToken+"\n")
	s, err := FromEnvironment(mock.Folder)
	if err != nil {
		t.Fatal(err)
	}
	notices := &strings.Builder{}
	s.Backoff = 0
	s.Observer.Notice = func(line string) { fmt.Fprintln(notices, line) }
	return s, notices
}

// TestTokenGoesOnlyToTheHub has the hub redirect within itself and then to another server. That one differs only in its
// port, to which Go's client would pass the header on.
func TestTokenGoesOnlyToTheHub(t *testing.T) {
	atHub, elsewhere := &headerLog{name: "Authorization"}, &headerLog{name: "Authorization"}
	other := httptest.NewServer(elsewhere.around(inTurn(withHeaders(302, "Location", "/again"), dropping, ranged)))
	defer other.Close()
	mock, _, _ := hub(t, atHub.around(inTurn(withHeaders(307, "Location", "/moved"), withHeaders(302, "Location", other.URL))))
	s, _ := withToken(t, mock)
	mustLoad(t, s)
	const bearer = "Bearer " + madeUpToken
	atHub.expect(t, bearer, bearer, bearer)
	elsewhere.expect(t, "", "", "")
}

func TestTokenIsNotPrinted(t *testing.T) {
	for name, serve := range map[string]http.HandlerFunc{
		"in the body": func(w http.ResponseWriter, r *http.Request) { http.Error(w, r.Header.Get("Authorization"), 500) },
		"in a malformed redirect": func(w http.ResponseWriter, r *http.Request) {
			withHeaders(302, "Location", "/%zz"+r.Header.Get("Authorization"))(w, r)
		},
		"in a malformed range": func(w http.ResponseWriter, r *http.Request) {
			withHeaders(206, "Content-Range", r.Header.Get("Authorization"))(w, r)
		},
	} {
		mock, _, _ := hub(t, serve)
		s, notices := withToken(t, mock)
		err := s.Fetch(t.Context(), tiny())
		if err == nil || strings.Contains(err.Error()+notices.String(), madeUpToken) {
			t.Errorf("echoed %s: got %v, after the notices %q", name, err, notices)
		}
	}
}

// TestRefusedTokenIsDropped covers an expired token, which must not keep a public model from downloading.
func TestRefusedTokenIsDropped(t *testing.T) {
	log := &headerLog{name: "Authorization"}
	mock, _, _ := hub(t, log.around(inTurn(status(401), ranged)))
	s, notices := withToken(t, mock)
	mustLoad(t, s)
	log.expect(t, "Bearer "+madeUpToken, "")
	mustSay(t, errors.New(notices.String()), "refuses HF_TOKEN")

	mock, _, _ = hub(t, status(401))
	mustSay(t, mock.Fetch(t.Context(), tiny()), "status 401", "set HF_TOKEN")
}

func TestWaitsAsTold(t *testing.T) {
	for want, serve := range map[string]http.HandlerFunc{
		"again in 11s":  withHeaders(429, "Retry-After", "10"),
		"again in 21s":  withHeaders(503, "Date", "Mon, 01 Mar 2021 01:00:00 GMT", "Retry-After", "Mon, 01 Mar 2021 01:00:20 GMT"),
		"again in 56s":  withHeaders(429, "RateLimit", `"resolvers";r=0;t=55`),
		"again in 5m1s": withHeaders(429, "RateLimit", `"day";r=7;t=80000, "api"; t=300; r=0`, "Retry-After", "2"),
	} {
		s, _, requests := hub(t, serve)
		ctx, cancel := context.WithCancelCause(t.Context())
		s.Observer.Notice = func(line string) { cancel(errors.New(line)) }
		mustSay(t, s.Fetch(ctx, tiny()), want)
		if requests.Load() != 1 {
			t.Errorf("%s: %d requests, want 1", want, requests.Load())
		}
	}
	for _, seconds := range []string{"3600", "99999999999999999999"} {
		s, _, _ := hub(t, withHeaders(429, "Retry-After", seconds))
		mustSay(t, s.Fetch(t.Context(), tiny()), "asks for a pause of over 10m0s", "set HF_TOKEN")
	}
}

func TestDownloadResumes(t *testing.T) {
	log := &headerLog{name: "Range"}
	s, path, _ := hub(t, log.around(dropping))
	var shown []int64
	ended := 0
	s.Observer.Transfer = func(string, int64) (func(int64), func()) {
		return func(have int64) { shown = append(shown, have) }, func() { ended++ }
	}
	mustLoad(t, s)
	log.expect(t, "", "bytes=5-", "bytes=10-", "bytes=15-", "bytes=20-", "bytes=25-")
	if !slices.IsSorted(shown) || !slices.Contains(shown, 15) || !slices.Contains(shown, 27) || ended != 1 || len(beside(path)) != 1 {
		t.Errorf("the progress is %v, and ends %d times; the folder has %v", shown, ended, beside(path))
	}
}

func TestNextProcessResumes(t *testing.T) {
	log := &headerLog{name: "Range"}
	s, _, _ := hub(t, log.around(inTurn(half, status(404), ranged)))
	mustSay(t, s.Fetch(t.Context(), tiny()), "status 404")
	mustLoad(t, s)
	log.expect(t, "", "bytes=10-", "bytes=10-")
}

// TestUselessStartIsReplaced has a partial file that cannot be continued.
func TestUselessStartIsReplaced(t *testing.T) {
	wrongRange := func(w http.ResponseWriter, r *http.Request) {
		withHeaders(206, "Content-Range", "bytes 3-26/27")(w, r)
		io.WriteString(w, weights[3:])
	}
	for name, c := range map[string]struct {
		start  string
		serve  http.HandlerFunc
		ranges []string
	}{
		"altered":        {"THESE", ranged, []string{"bytes=5-", ""}},
		"whole":          {weights, ranged, nil},
		"whole, altered": {strings.ToUpper(weights), ranged, []string{""}},
		"too long":       {weights + "x", ranged, []string{""}},
		"no ranges":      {"these", body(weights), []string{"bytes=5-"}},
		"refused range":  {"these", inTurn(status(416), ranged), []string{"bytes=5-", ""}},
		"another range":  {"these", inTurn(wrongRange, ranged), []string{"bytes=5-", ""}},
	} {
		t.Run(name, func(t *testing.T) {
			log := &headerLog{name: "Range"}
			s, path, _ := hub(t, log.around(c.serve))
			write(t, filepath.Join(filepath.Dir(path), partialPrefix+tiny().Files[0].SHA256), c.start)
			mustLoad(t, s)
			log.expect(t, c.ranges...)
		})
	}
}

// TestRepeatedStartIsNoProgress has a host that ignores ranges and always drops at the same byte.
func TestRepeatedStartIsNoProgress(t *testing.T) {
	s, path, requests := hub(t, half)
	mustSay(t, s.Fetch(t.Context(), tiny()), "unexpected EOF")
	_, err := os.Stat(path)
	if requests.Load() != 1+attempts || err == nil {
		t.Errorf("%d requests, want %d; the file: %v", requests.Load(), 1+attempts, err)
	}
}

func FuzzToldWait(f *testing.F) {
	f.Add("10", `"resolvers";r=0;t=55`)
	f.Add("Mon, 01 Mar 9999 01:00:20 GMT", "r=0;t=-1,;=,r=0;t=99999999999999999999")
	f.Fuzz(func(t *testing.T, retryAfter, rateLimit string) {
		wait := toldWait(http.Header{"Retry-After": {retryAfter}, "Ratelimit": {rateLimit}})
		if wait != 0 && wait < time.Second {
			t.Errorf("the wait is %v", wait)
		}
	})
}
