//go:build !wasm

package server

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

func keyOf(seed byte) ed25519.PrivateKey {
	return ed25519.NewKeyFromSeed(bytes.Repeat([]byte{seed}, ed25519.SeedSize))
}

const issuerSeed = 255

// certified returns the part of a setup that the signaling handshake needs.
func certified(issuer byte, addr step.Addr) *setup.Setup {
	key := keyOf(byte(addr))
	certificate := overlay.Certify(keyOf(issuer), addr, op.KeyOf(key))
	return &setup.Setup{Admission: setup.Admission{Address: addr, Certificate: certificate}, AddressSeed: key.Seed()}
}

// newServer returns a server that admits the token "good", and fails on "broken".
func newServer(t testing.TB, change func(*Config)) *Server {
	c := Config{Hosted: Hosted{Issuer: op.KeyOf(keyOf(issuerSeed))}, Limits: DefaultLimits()}
	c.Limits.Timeout = time.Minute
	c.Admit = func(_ context.Context, r *setup.JoinRequest) (*setup.Admission, error) {
		switch r.Token {
		case "good":
			return &setup.Admission{Name: "admitted", Issuer: new(op.Key(r.Identity))[:], Space: new(op.Key(r.AddressKey))[:]}, nil
		case "broken":
			return nil, errors.New("a path of the server")
		}
		return nil, &Refusal{"wrong token"}
	}
	if change != nil {
		change(&c)
	}
	s := New(c)
	t.Cleanup(s.Close)
	return s
}

// listen serves on loopback and returns the URL.
func listen(t testing.TB, s *Server) string {
	web := httptest.NewUnstartedServer(nil)
	web.Config = s.HTTP()
	web.Start()
	t.Cleanup(web.Close)
	t.Cleanup(s.Close)
	return web.URL
}

// ask passes a request to a handler without a socket. Headers alternate between names and values.
func ask(h http.Handler, method, path, body string, headers ...string) *httptest.ResponseRecorder {
	r := httptest.NewRequest(method, "http://localhost:8470"+path, strings.NewReader(body))
	for i := 0; i < len(headers); i += 2 {
		switch name, value := headers[i], headers[i+1]; name {
		case "Host":
			r.Host = value
		case "From":
			r.RemoteAddr = value
		default:
			r.Header.Set(name, value)
		}
	}
	w := httptest.NewRecorder()
	h.ServeHTTP(w, r)
	return w
}

func contextOf(t testing.TB) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	t.Cleanup(cancel)
	return ctx
}

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
