//go:build !wasm

package server

import (
	"context"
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

// Ended is the refusal of a former member, whose page shows a screen of its own.
type Ended struct {
	Why    string       `json:"error"`
	Ending setup.Ending `json:"ending"`
}

func (e *Ended) Error() string { return e.Why }

func (e *Ended) Unwrap() error { return &Refusal{e.Why} }

// ErrDeleted is the error for a space that its founder has deleted.
var ErrDeleted = &Ended{"the founder has deleted this space", setup.Deleted}

// Unavailable is the reason why the server cannot serve a request for now, in words for the client's user.
type Unavailable struct{ Why string }

func (u *Unavailable) Error() string { return u.Why }

// Pending is returned, as an error, for a request that has no admission yet. The client gets its content.
type Pending struct{ setup.Pending }

func (*Pending) Error() string { return "the admission is pending" }

// malformed is the error of a request's body.
type malformed struct{ error }

var errBusy = errors.New("too many requests to join: try again in a moment")

// call is a request to a route that takes and returns JSON.
type call struct {
	ctx  context.Context
	http *http.Request
	body []byte
}

// decode decodes the body, which must have the named fields.
func (c *call) decode(request any, fields string) error {
	if json.Unmarshal(c.body, request) != nil {
		return malformed{fmt.Errorf("the body must be a JSON object with %s, the keys in base64", fields)}
	}
	return nil
}

// handleJSON adds a route that takes a POST of at most limit bytes. Its origin has been checked.
func (s *Server) handleJSON(path string, limit int64, serve func(*call) (any, error)) {
	s.shared[path] = true
	s.mux.HandleFunc(path, func(w http.ResponseWriter, r *http.Request) {
		kind, _, _ := mime.ParseMediaType(r.Header.Get("Content-Type"))
		switch {
		case r.Method == http.MethodOptions:
			w.Header().Set("Access-Control-Allow-Headers", "Content-Type")
			w.Header().Set("Access-Control-Max-Age", "3600")
			w.WriteHeader(http.StatusNoContent)
		case r.Method != http.MethodPost:
			w.Header().Set("Allow", http.MethodPost)
			refuse(w, http.StatusMethodNotAllowed, "joining needs POST")
		case !s.joins.allow(sourceOf(r), time.Now()):
			refuse(w, http.StatusTooManyRequests, errBusy.Error())
		case kind != "application/json":
			refuse(w, http.StatusUnsupportedMediaType, "the Content-Type must be application/json")
		default:
			s.serveJSON(w, r, limit, serve)
		}
	})
}

func (s *Server) serveJSON(w http.ResponseWriter, r *http.Request, limit int64, serve func(*call) (any, error)) {
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, limit))
	if is[*http.MaxBytesError](err) {
		refuse(w, http.StatusRequestEntityTooLarge, fmt.Sprintf("the body may have at most %d bytes", limit))
		return
	}
	if err != nil {
		refuse(w, http.StatusRequestTimeout, "the body did not arrive")
		return
	}
	ctx, cancel := context.WithCancel(r.Context())
	defer cancel()
	defer context.AfterFunc(s.ctx, cancel)() // so that no request that waits delays a shutdown
	result, err := serve(&call{ctx, r, body})
	switch {
	case err == nil:
		respond(w, http.StatusOK, result)
	case is[*Pending](err):
		respond(w, http.StatusAccepted, err)
	case is[malformed](err):
		refuse(w, http.StatusBadRequest, err.Error())
	case is[*Ended](err):
		respond(w, http.StatusForbidden, err)
	case is[*Refusal](err):
		refuse(w, http.StatusForbidden, err.Error())
	case is[*Unavailable](err):
		refuse(w, http.StatusServiceUnavailable, err.Error())
	case errors.Is(err, errBusy):
		refuse(w, http.StatusTooManyRequests, err.Error())
	default:
		refuse(w, http.StatusServiceUnavailable, "the server cannot do that now: try again later")
	}
}

func is[E error](err error) bool {
	_, ok := errors.AsType[E](err)
	return ok
}
