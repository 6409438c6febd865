//go:build !wasm

package server

import (
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"mime"
	"net/http"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
)

// Refusal is the reason why a client may not join, in words for its user.
type Refusal struct{ Why string }

func (r *Refusal) Error() string { return r.Why }

func (s *Server) join(w http.ResponseWriter, r *http.Request) {
	kind, _, _ := mime.ParseMediaType(r.Header.Get("Content-Type"))
	switch {
	case r.Method != http.MethodPost:
		w.Header().Set("Allow", http.MethodPost)
		refuse(w, http.StatusMethodNotAllowed, "joining needs POST")
	case !s.joins.allow(sourceOf(r), time.Now()):
		refuse(w, http.StatusTooManyRequests, "too many attempts to join: try again in a moment")
	case kind != "application/json":
		refuse(w, http.StatusUnsupportedMediaType, "the Content-Type must be application/json")
	default:
		s.admit(w, r)
	}
}

func (s *Server) admit(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxJoinBytes))
	if _, large := errors.AsType[*http.MaxBytesError](err); large {
		refuse(w, http.StatusRequestEntityTooLarge, fmt.Sprintf("the body may have at most %d bytes", maxJoinBytes))
		return
	}
	if err != nil {
		refuse(w, http.StatusRequestTimeout, "the body did not arrive")
		return
	}
	request, err := parseJoin(body)
	if err != nil {
		refuse(w, http.StatusBadRequest, err.Error())
		return
	}
	admission, err := s.config.Admit(r.Context(), request)
	if refusal, ok := errors.AsType[*Refusal](err); ok {
		refuse(w, http.StatusForbidden, refusal.Why)
	} else if err != nil {
		refuse(w, http.StatusServiceUnavailable, "the server cannot grant a role now: try again later")
	} else {
		respond(w, http.StatusOK, admission)
	}
}

func parseJoin(body []byte) (*setup.JoinRequest, error) {
	var r setup.JoinRequest
	switch {
	case json.Unmarshal(body, &r) != nil:
		return nil, errors.New("the body must be a JSON object with token, identity and address_key, the keys in base64")
	case r.Token == "":
		return nil, errors.New("token is missing: it follows #join= in the invitation link")
	case len(r.Identity) != ed25519.PublicKeySize:
		return nil, fmt.Errorf("identity has %d bytes, want an Ed25519 public key of 32", len(r.Identity))
	case len(r.AddressKey) != ed25519.PublicKeySize:
		return nil, fmt.Errorf("address_key has %d bytes, want an Ed25519 public key of 32", len(r.AddressKey))
	}
	return &r, nil
}
