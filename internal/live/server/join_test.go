//go:build !wasm

package server

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func joinBody(token string, identityBytes, addressBytes int) string {
	key := func(n int) string { return base64.StdEncoding.EncodeToString(make([]byte, n)) }
	return fmt.Sprintf(`{"token": %q, "identity": %q, "address_key": %q}`, token, key(identityBytes), key(addressBytes))
}

func postJoin(s *Server, body string, headers ...string) *httptest.ResponseRecorder {
	return ask(s, "POST", "/join", body, append([]string{"Content-Type", "application/json"}, headers...)...)
}

func TestJoinGuards(t *testing.T) {
	s, good := newServer(t, nil), joinBody("good", 32, 32)
	for _, c := range []struct {
		response *httptest.ResponseRecorder
		status   int
		text     string
	}{
		{postJoin(s, good), 200, "admitted"},
		{postJoin(s, joinBody("bad", 32, 32)), 403, "wrong token"},
		{postJoin(s, joinBody("broken", 32, 32)), 503, "try again later"},
		{postJoin(s, joinBody("", 32, 32)), 400, "token is missing"},
		{postJoin(s, joinBody("good", 31, 32)), 400, "identity has 31 bytes"},
		{postJoin(s, joinBody("good", 32, 33)), 400, "address_key has 33 bytes"},
		{postJoin(s, good+good), 400, "must be a JSON object"},
		{postJoin(s, good+strings.Repeat(" ", maxJoinBytes)), 413, "at most 4096 bytes"},
		{postJoin(s, good, "Content-Type", "text/plain"), 415, "application/json"},
		{ask(s, "GET", "/join", ""), 405, "needs POST"},
	} {
		if body := c.response.Body.String(); c.response.Code != c.status || !strings.Contains(body, c.text) || !json.Valid([]byte(body)) {
			t.Errorf("got %d %s, want %d and %q", c.response.Code, body, c.status, c.text)
		}
	}
}

func TestJoinRateIsPerSource(t *testing.T) {
	s := newServer(t, func(c *Config) { c.Limits.Joins = Rate{0, 2} })
	for i, c := range []struct {
		from   string
		status int
	}{
		{"127.0.0.1:1", 403}, {"127.0.0.1:2", 403}, {"[::ffff:127.0.0.1]:3", 429}, {"127.0.0.2:1", 403},
		{"[2001:db8::1]:1", 403}, {"[2001:db8::2]:1", 403}, {"[2001:db8::3]:1", 429}, {"[2001:db8:0:1::1]:1", 403},
	} {
		if w := postJoin(s, joinBody("bad", 32, 32), "From", c.from); w.Code != c.status {
			t.Errorf("attempt %d from %s has status %d, want %d", i, c.from, w.Code, c.status)
		}
	}
}

// FuzzJoin checks that only a body with the token is admitted, and that every other gets an error in JSON.
func FuzzJoin(f *testing.F) {
	for _, body := range []string{joinBody("good", 32, 32), joinBody("bad", 32, 0), "null", `{"identity": [1, 2]}`, `{"token": 1}`} {
		f.Add(body)
	}
	s := newServer(f, func(c *Config) { c.Limits.Joins = Rate{1e12, 1e9} })
	f.Fuzz(func(t *testing.T, body string) {
		w := postJoin(s, body)
		var request, response struct{ Token, Error string }
		check(t, json.Unmarshal(w.Body.Bytes(), &response))
		json.Unmarshal([]byte(body), &request)
		if admitted := w.Code == http.StatusOK; admitted && request.Token != "good" || admitted == (response.Error != "") {
			t.Errorf("status %d with %s", w.Code, w.Body)
		}
	})
}
