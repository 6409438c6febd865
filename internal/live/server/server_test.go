//go:build !wasm

package server

import (
	"io"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func TestHostsAndOrigins(t *testing.T) {
	s := newServer(t, func(c *Config) { c.Names, c.Public = []string{"box"}, &url.URL{Scheme: "https", Host: "team.test"} })
	s.Handle("/added", http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	for _, c := range []struct {
		host, origin string
		allowed      bool
	}{
		{"localhost:8470", "", true},
		{"127.0.0.1:8470", "http://127.0.0.1:8470", true},
		{"[::1]:8470", "http://[::1]:8470", true},
		{"BOX:8470", "http://box:8470", true},
		{"team.test", "https://team.test", true},
		{"127.0.0.1:8470", "https://team.test", true}, // a proxy that replaces the host
		{"other.test:8470", "", false},
		{"other.test:8470", "http://other.test:8470", false},
		{"localhost.other.test", "", false},
		{"", "", false},
		{"localhost:8470", "http://other.test", false},
		{"localhost:8470", "http://localhost:8471", false},
		{"localhost:8470", "null", false},
		{"team.test", "http://team.test", false},
	} {
		for _, path := range []string{"/", "/join", "/signal", "/added"} {
			w := ask(s, "GET", path, "", "Host", c.host, "Origin", c.origin)
			if (w.Code != http.StatusForbidden) != c.allowed {
				t.Errorf("%s at host %q from %q: status %d, want allowed = %v", path, c.host, c.origin, w.Code, c.allowed)
			}
			if policy := w.Header().Get("Content-Security-Policy"); !strings.HasPrefix(policy, "default-src 'none'") {
				t.Errorf("%s has the policy %q", path, policy)
			}
		}
	}
}

func TestAssets(t *testing.T) {
	parent := t.TempDir()
	dir := filepath.Join(parent, "web")
	if _, err := OpenAssets(dir); err == nil || !strings.Contains(err.Error(), "make web") {
		t.Errorf("without a page: %v", err)
	}
	check(t, os.MkdirAll(filepath.Join(dir, "jobs"), 0o700))
	for _, name := range []string{"index.html", "node.wasm", "node.wasm.gz", "node.wasm.br", "app.js", "app.js.gz", "jobs/ort.mjs", "jobs/x.wasm.gz", ".hidden", "../outside"} {
		check(t, os.WriteFile(filepath.Join(dir, name), []byte(name), 0o600))
	}
	check(t, os.Chtimes(filepath.Join(dir, "app.js.gz"), time.Time{}, time.Now().Add(-time.Hour)))
	check(t, os.Symlink(filepath.Join(parent, "outside"), filepath.Join(dir, "link")))
	a, err := OpenAssets(dir)
	check(t, err)
	for _, c := range []struct{ path, accept, file, kind, encoding string }{
		{"/", "gzip", "index.html", "text/html; charset=utf-8", ""},
		{"/node.wasm", "gzip, br", "node.wasm.br", "application/wasm", "br"},
		{"/node.wasm", "br;q=0, gzip", "node.wasm.gz", "application/wasm", "gzip"},
		{"/node.wasm", "gzip; q=0", "node.wasm", "application/wasm", ""},
		{"/node.wasm", "", "node.wasm", "application/wasm", ""},
		{"/app.js", "gzip", "app.js", "text/javascript; charset=utf-8", ""}, // its copy is stale
		{"/jobs/ort.mjs", "gzip", "jobs/ort.mjs", "text/javascript; charset=utf-8", ""},
		{"/jobs/x.wasm.gz", "gzip", "jobs/x.wasm.gz", "application/octet-stream", ""},
	} {
		w := ask(a, "GET", c.path, "", "Accept-Encoding", c.accept)
		if h := w.Header(); w.Body.String() != c.file || h.Get("Content-Type") != c.kind || h.Get("Content-Encoding") != c.encoding {
			t.Errorf("%+v: got %q with %v", c, w.Body, h)
		}
		if again := ask(a, "GET", c.path, "", "Accept-Encoding", c.accept, "If-None-Match", w.Header().Get("ETag")); again.Code != http.StatusNotModified {
			t.Errorf("%s: revalidation has status %d", c.path, again.Code)
		}
	}
	for _, path := range []string{"/missing", "/jobs", "/jobs/", "/.hidden", "/../outside", "/%2e%2e/outside", "/link", "/%00"} {
		if w := ask(a, "GET", path, ""); w.Code != http.StatusNotFound {
			t.Errorf("%s: status %d with %q", path, w.Code, w.Body)
		}
	}
	if w := ask(a, "PUT", "/app.js", ""); w.Code != http.StatusMethodNotAllowed {
		t.Errorf("PUT has status %d", w.Code)
	}
}

func TestSlowAndLargeRequests(t *testing.T) {
	t.Parallel()
	hasty := listen(t, newServer(t, func(c *Config) { c.Limits.Timeout = 50 * time.Millisecond }))
	patient := listen(t, newServer(t, nil))
	for _, c := range []struct{ server, request, response string }{
		{hasty, "GET / HTTP/1.1\r\n", ""},
		{hasty, "POST /join HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: 9\r\n\r\n{", ""},
		{hasty, "POST / HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9\r\n\r\n{", ""},
		{patient, "GET / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nX: " + strings.Repeat("x", 2*maxHeaderBytes) + "\r\n\r\n", "HTTP/1.1 431"},
	} {
		conn, err := net.Dial("tcp", strings.TrimPrefix(c.server, "http://"))
		check(t, err)
		conn.SetDeadline(time.Now().Add(30 * time.Second))
		io.WriteString(conn, c.request)
		response, err := io.ReadAll(conn)
		if conn.Close(); os.IsTimeout(err) || !strings.HasPrefix(string(response), c.response) {
			t.Errorf("%.30q: got %.30q and %v, want %q and a closed connection", c.request, response, err, c.response)
		}
	}
}

func TestSourcesAreForgotten(t *testing.T) {
	rates, now := newSourceRates(Rate{1, 2}), time.Now()
	source := func(i int) netip.Prefix {
		return netip.PrefixFrom(netip.AddrFrom4([4]byte{127, 0, byte(i >> 8), byte(i)}), 32)
	}
	for i := range maxSources {
		rates.allow(source(i), now)
	}
	if rates.allow(source(maxSources), now) {
		t.Error("the table grew beyond its limit")
	}
	if !rates.allow(source(maxSources), now.Add(2*time.Second)) || len(rates.limiters) != 1 {
		t.Errorf("%d sources are remembered after their buckets have refilled, want 1", len(rates.limiters))
	}
}
