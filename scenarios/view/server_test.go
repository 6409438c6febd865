package view

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestBadRequests checks that each invalid request gets a clear error in JSON.
func TestBadRequests(t *testing.T) {
	v := canary(t)
	key := ask[momentResponse](t, v, "/api/moment", "host", "3", "n", "20").Host.Event.Key
	for _, c := range []struct {
		path string
		code int
		want string
	}{
		{"/api/moment", 400, "at: it is missing"},
		{"/api/moment?at=", 400, "is not a time"},
		{"/api/moment?at=-1s", 400, "is not a time"},
		{"/api/moment?at=tomorrow", 400, "is not a time"},
		{"/api/moment?at=1s&at=2s", 400, "given 2 times"},
		{"/api/moment?at=1s&hosts=2", 400, "no such parameter"},
		{"/api/moment?at=1s&host=0", 400, "not in 1..24"},
		{"/api/moment?at=1s&host=25", 400, "not in 1..24"},
		{"/api/moment?at=1s&host=99999999999999999999", 400, "not in 1..24"},
		{"/api/moment?at=1s&n=3", 400, "give host as well"},
		{"/api/moment?host=3&n=0", 400, "the inputs of host 3"},
		{"/api/moment?host=3&n=4294967295", 400, "the inputs of host 3"},
		{"/api/moment?host=3&n=3&event=" + key, 400, "give one of them"},
		{"/api/moment?host=3&event=x", 400, "is not an event key"},
		{"/api/moment?host=4&event=" + key, 404, "host 4 did not handle the event"},
		{"/api/moment?host=3&event=99999999.000000000s/1/1", 404, "host 3 did not handle the event"},
		{"/api/moment?at=" + strings.Repeat("1", 300), 400, "longer than 200 bytes"},
		{"/api/moment?at=%zz", 400, "not well formed"},
		{"/api/moment?" + strings.Repeat("x", 90) + "=1", 400, "no such parameter"},
		{"/api/moment?at=9s&host=3&app=goal", 400, "unknown application"},
		{"/api/moment?at=9s&host=3&element=5142", 400, "is not an id of 33 bytes"},
		{"/api/look?host=3", 400, "give a host, and one of its events"},
		{"/api/search?kind=none", 400, "is not one of boot, conn-up"},
		{"/api/search?kind=packet", 400, "needs a host"},
		{"/api/search?kind=packet&host=3&op=ab", 400, "leave op and text out"},
		{"/api/search?op=xyz", 400, "hexadecimal"},
		{"/api/search?op=" + strings.Repeat("a", 66), 400, "hexadecimal"},
		{"/api/search?limit=0", 400, "not in 1..500"},
		{"/api/search?limit=501", 400, "not in 1..500"},
		{"/api/search?after=-1", 400, "not in 1.."},
		{"/api/search?from=x", 400, "is not a time"},
		{"/api/run?x=1", 400, "no such parameter"},
		{"/api/explanation?checker=policy", 404, `checker: "policy" did not fail`},
		{"/api/lanes?from=0s&to=1s", 400, "hosts: \"\" is not in 1..24"},
		{"/api/lanes?hosts=1,25&from=0s&to=1s", 400, "hosts: \"25\" is not in 1..24"},
		{"/api/lanes?hosts=1,2&from=2s&to=1s", 400, "to: 1s is before from"},
		{"/api/lanes?hosts=1,2&from=2s", 400, "to: \"\" is not a time"},
		{"/api/operation", 400, "hexadecimal"},
		{"/api/operation?op=axb", 400, "hexadecimal"},
		{"/api/operation?op=a", 400, "give more digits"},
		{"/api/operation?op=000000000000", 404, "no host signed"},
		{"/api/compare?host=3&n=5", 400, "give a host, and with="},
		{"/api/compare?host=3&n=5&with=25", 400, "with: \"25\" is not in 1..24"},
		{"/api/compare?host=3&with=4", 400, "at: \"\" is not a time"},
		{"/api/other", 404, "there are run, moment, search and look"},
	} {
		r := httptest.NewRequest(http.MethodGet, "http://localhost:1"+strings.ReplaceAll(c.path, "%zz", "%7a"), nil)
		if strings.Contains(c.path, "%zz") {
			r.URL.RawQuery = "at=%zz"
		}
		w := httptest.NewRecorder()
		v.Handler().ServeHTTP(w, r)
		var e struct{ Error string }
		if json.Unmarshal(w.Body.Bytes(), &e) != nil || w.Code != c.code || !strings.Contains(e.Error, c.want) || w.Header().Get("Content-Type") != "application/json" {
			t.Errorf("%.80s: %d %q; want %d, %q", c.path, w.Code, w.Body, c.code, c.want)
		}
	}
}

// TestServedToItself checks that only GET requests to the server's own address are served, and that every response
// forbids external content.
func TestServedToItself(t *testing.T) {
	v := canary(t)
	for _, method := range []string{http.MethodHead, http.MethodPost, http.MethodPut, http.MethodDelete, http.MethodOptions, "MOVE"} {
		w := httptest.NewRecorder()
		v.Handler().ServeHTTP(w, httptest.NewRequest(method, "http://127.0.0.1/api/run", nil))
		if w.Code != http.StatusMethodNotAllowed || w.Header().Get("Allow") != http.MethodGet {
			t.Errorf("%s: %d", method, w.Code)
		}
	}
	for host, code := range map[string]int{
		"127.0.0.1:80": 200, "[::1]:80": 200, "localhost": 200, "LOCALHOST:9": 200, "192.168.1.7:80": 200, "box.example:80": 200,
		"evil.example": 403, "127.0.0.1.evil.example:80": 403, "localhost.evil.example": 403, "": 403, "127.0.0.1@evil.example": 403,
	} {
		for _, path := range []string{"/", "/api/run", "/view.js"} {
			r := httptest.NewRequest(http.MethodGet, path, nil)
			r.Host = host
			w := httptest.NewRecorder()
			v.Handler("box.example").ServeHTTP(w, r)
			if w.Code != code {
				t.Errorf("to %q, %s: %d, want %d", host, path, w.Code, code)
			}
			policy := w.Header().Get("Content-Security-Policy")
			for _, want := range []string{"default-src 'none'", "script-src 'self'", "connect-src 'self'", "frame-ancestors 'none'"} {
				if !strings.Contains(policy, want) || strings.Contains(policy, "unsafe") {
					t.Errorf("%s: the policy is %q", path, policy)
				}
			}
			if w.Header().Get("X-Content-Type-Options") != "nosniff" {
				t.Errorf("%s may be sniffed", path)
			}
		}
	}
	for path, kind := range map[string]string{"/": "text/html; charset=utf-8", "/view.css": "text/css; charset=utf-8", "/view.js": "text/javascript; charset=utf-8", "/../tape.go": "", "/page": ""} {
		code, header, body := get(v, path)
		if kind != "" && (code != http.StatusOK || header.Get("Content-Type") != kind || body == "") || kind == "" && code == http.StatusOK {
			t.Errorf("%s: %d %s", path, code, header.Get("Content-Type"))
		}
	}
}

// TestInterrupted checks that an interrupted run opens no viewer, and that a run that cannot start returns its error.
func TestInterrupted(t *testing.T) {
	plan := stormy(t)
	if _, err := Open("x", plan.Run, scenarios.Settings{Stop: func() string { return "interrupted" }}); err == nil {
		t.Error("an interrupted run is shown")
	}
	t.Setenv("TMPDIR", "/nowhere")
	if _, err := Open("x", plan.Run, scenarios.Settings{}); err == nil || !strings.Contains(err.Error(), "TMPDIR") {
		t.Errorf("%v", err)
	}
}

// BenchmarkMoment requests random times and hosts across a run, like a reader who follows links.
func BenchmarkMoment(b *testing.B) {
	v := canary(b)
	moments(b, v, b.N)
}

// moments requests a number of moments and reports how long they took.
func moments(b *testing.B, v *Viewer, n int) {
	r := benchSeed
	var took []time.Duration
	replayed := v.replays.replayed
	b.ResetTimer()
	for range n {
		r = r*6364136223846793005 + 1442695040888963407
		at, host := time.Duration(r>>1)%v.end, int(r>>33)%v.run.Nodes+1
		began := time.Now()
		if code, _, body := get(v, "/api/moment", "at", at.String(), "host", fmt.Sprint(host)); code != http.StatusOK {
			b.Fatal(body)
		}
		took = append(took, time.Since(began))
	}
	slices.Sort(took)
	b.ReportMetric(float64(took[len(took)/2].Microseconds())/1000, "p50-ms")
	b.ReportMetric(float64(took[len(took)*99/100].Microseconds())/1000, "p99-ms")
	b.ReportMetric(float64(v.replays.replayed-replayed)/float64(n), "inputs-replayed/op")
}

const benchSeed = uint64(7)
