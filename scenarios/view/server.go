package view

import (
	"embed"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// page/panels.js is built from the TypeScript in src. It is committed, so that go build needs no other tool.
//
//go:generate ../../scripts/web.sh viewer
//go:embed page
var page embed.FS

// httpError is an error with a status code and a message for the client.
type httpError struct {
	code int
	text string
}

func (f httpError) Error() string { return f.text }

func badRequest(format string, args ...any) error {
	return httpError{http.StatusBadRequest, fmt.Sprintf(format, args...)}
}

func notFound(format string, args ...any) error {
	return httpError{http.StatusNotFound, fmt.Sprintf(format, args...)}
}

// maxHeader limits the size of a request's header, including its URL.
const maxHeader = 16 << 10

// Server returns a server for the page and its API. It accepts requests addressed to an IP address, to localhost, or to
// one of the given host names. Rejecting other names defeats DNS rebinding.
func (v *Viewer) Server(names ...string) *http.Server {
	return &http.Server{
		Handler: v.Handler(names...), MaxHeaderBytes: maxHeader, ReadHeaderTimeout: 10 * time.Second, IdleTimeout: 2 * time.Minute,
		ErrorLog: log.New(io.Discard, "", 0), // it would only log connections that browsers abort
	}
}

// Handler serves the page's files, and their data as JSON under /api.
func (v *Viewer) Handler(names ...string) http.Handler {
	files, err := fs.Sub(page, "page")
	if err != nil {
		panic(err) // the files are built in
	}
	mux := http.NewServeMux()
	mux.Handle("/", http.FileServerFS(files))
	mux.HandleFunc("/api/run", v.handle(nil, func(url.Values) (any, error) { return &v.run, nil }))
	mux.HandleFunc("/api/moment", v.handle([]string{"at", "host", "event", "n", "app", "element", "space"}, v.serveMoment))
	mux.HandleFunc("/api/search", v.handle([]string{"host", "kind", "op", "text", "from", "after", "limit"}, v.serveSearch))
	mux.HandleFunc("/api/look", v.handle([]string{"host", "event", "n"}, v.serveLook))
	mux.HandleFunc("/api/explanation", v.handle([]string{"checker"}, v.serveExplanation))
	mux.HandleFunc("/api/lanes", v.handle([]string{"hosts", "from", "to", "kind"}, v.serveLanes))
	mux.HandleFunc("/api/links", v.handle([]string{"host", "from", "to"}, v.serveLinks))
	mux.HandleFunc("/api/operation", v.handle([]string{"op"}, v.serveOperation))
	mux.HandleFunc("/api/compare", v.handle([]string{"at", "host", "event", "n", "with"}, v.serveCompare))
	mux.HandleFunc("/api/", func(w http.ResponseWriter, _ *http.Request) {
		writeError(w, notFound("there is no such endpoint; there are run, moment, search and look, and explanation, lanes, links, operation and compare"))
	})
	mux.HandleFunc("/shared.css", func(w http.ResponseWriter, r *http.Request) {
		http.ServeContent(w, r, "shared.css", time.Time{}, strings.NewReader(charts.CSS))
	})
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		h := w.Header()
		h.Set("Content-Security-Policy", "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'")
		h.Set("X-Content-Type-Options", "nosniff")
		h.Set("Referrer-Policy", "no-referrer")
		h.Set("Cross-Origin-Resource-Policy", "same-origin")
		h.Set("Cache-Control", "no-store")
		switch {
		case !allowedHost(r.Host, names):
			writeError(w, httpError{http.StatusForbidden, "the viewer answers only at its own address, not at " + strconv.Quote(r.Host[:min(len(r.Host), 100)])})
		case r.Method != http.MethodGet:
			h.Set("Allow", http.MethodGet)
			writeError(w, httpError{http.StatusMethodNotAllowed, "only GET is answered"})
		default:
			mux.ServeHTTP(w, r)
		}
	})
}

// allowedHost reports whether a Host header is an IP address, localhost or one of the names.
func allowedHost(host string, names []string) bool {
	name := host
	if h, _, err := net.SplitHostPort(host); err == nil {
		name = h
	}
	name = strings.TrimSuffix(strings.TrimPrefix(name, "["), "]")
	_, err := netip.ParseAddr(name)
	return err == nil || strings.EqualFold(name, "localhost") || slices.ContainsFunc(names, func(n string) bool { return n != "" && strings.EqualFold(name, n) })
}

func writeError(w http.ResponseWriter, err error) {
	f := httpError{http.StatusInternalServerError, err.Error()}
	errors.As(err, &f)
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(f.code)
	json.NewEncoder(w).Encode(map[string]string{"error": f.text}) //nolint:errcheck // the asker is gone
}

// handle wraps an API function in a handler that accepts only the given parameters, each at most once.
func (v *Viewer) handle(params []string, ask func(url.Values) (any, error)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		began := time.Now()
		q, err := url.ParseQuery(r.URL.RawQuery)
		if err != nil {
			writeError(w, badRequest("the address is not well formed: %v", err))
			return
		}
		for name, values := range q {
			switch {
			case !slices.Contains(params, name):
				writeError(w, badRequest("%s: there is no such parameter; there are: %s", strconv.Quote(name[:min(len(name), 40)]), strings.Join(params, ", ")))
				return
			case len(values) > 1:
				writeError(w, badRequest("%s: it is given %d times", name, len(values)))
				return
			case len(values[0]) > 200 && name != "hosts": // a list of hosts has its own limit
				writeError(w, badRequest("%s: it is longer than 200 bytes", name))
				return
			}
		}
		a, replayed, err := v.answer(ask, q)
		if err != nil {
			writeError(w, err)
			return
		}
		b, ok := a.([]byte)
		w.Header().Set("Content-Type", "text/plain; charset=utf-8")
		if !ok {
			w.Header().Set("Content-Type", "application/json")
			if b, err = json.Marshal(a); err != nil {
				writeError(w, err)
				return
			}
		}
		w.Header().Set("Server-Timing", fmt.Sprintf("answer;dur=%.1f, replayed;desc=\"%d inputs\"", float64(time.Since(began).Microseconds())/1000, replayed))
		w.Write(b)
	}
}

// answer calls an API function under the lock, and counts the inputs that it replays.
func (v *Viewer) answer(ask func(url.Values) (any, error), q url.Values) (a any, replayed uint64, err error) {
	v.mu.Lock()
	defer v.mu.Unlock()
	before := v.replays.replayed
	a, err = ask(q)
	return a, v.replays.replayed - before, err
}

// hostParam parses the host parameter. It returns 0 if there is none.
func (v *Viewer) hostParam(q url.Values) (sim.HostID, error) {
	if !q.Has("host") {
		return 0, nil
	}
	return v.parseHost("host", q.Get("host"))
}

// parseHost parses a host's number in the parameter with a name.
func (v *Viewer) parseHost(name, text string) (sim.HostID, error) {
	n, err := strconv.ParseUint(text, 10, 32)
	if err != nil || n == 0 || int(n) > len(v.stage.Hosts) {
		return 0, badRequest("%s: %q is not in 1..%d", name, text, len(v.stage.Hosts))
	}
	return sim.HostID(n), nil
}

// timeParam parses a virtual time such as 12.5s, and clamps it to the end of the run.
func (v *Viewer) timeParam(q url.Values, name string) (time.Duration, error) {
	d, err := time.ParseDuration(q.Get(name))
	if err != nil || d < 0 {
		return 0, badRequest("%s: %q is not a time such as 12.5s", name, q.Get(name))
	}
	return min(d, v.end), nil
}

// intervalParams parses the parameters from and to.
func (v *Viewer) intervalParams(q url.Values) (from, to time.Duration, err error) {
	if from, err = v.timeParam(q, "from"); err != nil {
		return 0, 0, err
	}
	if to, err = v.timeParam(q, "to"); err != nil {
		return 0, 0, err
	}
	if to < from {
		return 0, 0, badRequest("to: %v is before from, %v", to, from)
	}
	return from, to, nil
}

// stepParam returns the number of the host's step that a request selects: by key, by number, or else the last one up to
// a time.
func (v *Viewer) stepParam(q url.Values, h sim.HostID, at time.Duration) (uint32, error) {
	switch total := v.index.tape.tracks[h].n; {
	case q.Has("event") && q.Has("n"):
		return 0, badRequest("event, n: give one of them")
	case q.Has("n"):
		n, err := strconv.ParseUint(q.Get("n"), 10, 32)
		if err != nil || n == 0 || n > uint64(total) {
			return 0, badRequest("n: %q is not in 1..%d, the inputs of host %d", q.Get("n"), total, h)
		}
		return uint32(n), nil
	case q.Has("event"):
		key, err := sim.ParseKey(q.Get("event"))
		if err != nil {
			return 0, badRequest("event: %v", err)
		}
		return v.locate(h, 0, &key)
	}
	return v.locate(h, at, nil)
}

// momentResponse is the network state at one time and, if requested, a host's state.
type momentResponse struct {
	At      int64            `json:"at"`
	Before  int64            `json:"before"` // the nearest times at which the network changed; -1 is none
	After   int64            `json:"after"`
	Network *networkResponse `json:"network"`
	Host    *hostResponse    `json:"host,omitempty"`
	Asleep  int              `json:"asleep,omitempty"` // the requested host, if it had not handled any input yet
	Apps    string           `json:"apps,omitempty"`   // the host's applications, as HTML
}

func (v *Viewer) serveMoment(q url.Values) (any, error) {
	h, err := v.hostParam(q)
	if err != nil {
		return nil, err
	}
	at, a := time.Duration(-1), &momentResponse{}
	if q.Has("at") {
		if at, err = v.timeParam(q, "at"); err != nil {
			return nil, err
		}
	}
	if h == 0 && (q.Has("event") || q.Has("n")) {
		return nil, badRequest("event, n: they refer to a host: give host as well")
	}
	if at < 0 && !q.Has("event") && !q.Has("n") {
		return nil, badRequest("at: it is missing; give a time such as 12.5s")
	}
	if h != 0 {
		n, err := v.stepParam(q, h, at)
		if err != nil {
			return nil, err
		}
		if n == 0 {
			a.Asleep = int(h)
		} else {
			if q.Has("event") || q.Has("n") {
				steps, err := v.steps(h, n, n)
				if err != nil {
					return nil, err
				}
				at = time.Duration(steps[0].At)
			}
			if a.Host, err = v.host(h, n, at); err != nil {
				return nil, err
			}
			if a.Apps, err = v.apps(q, a.Host, at); err != nil {
				return nil, err
			}
		}
	}
	a.At, a.Network = int64(at), v.network(at)
	a.Before, a.After = v.index.adjacentChanges(at)
	return a, nil
}

func (v *Viewer) serveLook(q url.Values) (any, error) {
	h, err := v.hostParam(q)
	if err != nil {
		return nil, err
	}
	if h == 0 || !q.Has("event") && !q.Has("n") {
		return nil, badRequest("host, event: give a host, and one of its events or its n-th")
	}
	n, err := v.stepParam(q, h, 0)
	if err != nil {
		return nil, err
	}
	text, err := v.look(h, n)
	return []byte(text), err
}

// The default and the maximum number of search results.
const (
	defaultResults = 50
	maxResults     = 500
)

func (v *Viewer) serveSearch(p url.Values) (any, error) {
	q := query{kind: p.Get("kind"), op: strings.ToLower(p.Get("op")), text: p.Get("text"), limit: defaultResults}
	var err error
	if q.host, err = v.hostParam(p); err != nil {
		return nil, err
	}
	if q.kind != "" && !slices.Contains(kindNames(), q.kind) && !slices.Contains(bulkKinds(), q.kind) {
		return nil, badRequest("kind: %q is not one of %s; or, with a host, %s", q.kind, strings.Join(kindNames(), ", "), strings.Join(v.run.Bulk, ", "))
	}
	if _, err := hex.DecodeString(q.op + strings.Repeat("0", len(q.op)%2)); err != nil || len(q.op) > 64 {
		return nil, badRequest("op: %q is not the beginning of an operation's id in hexadecimal", q.op)
	}
	if p.Has("from") {
		if q.from, err = v.timeParam(p, "from"); err != nil {
			return nil, err
		}
	}
	number := func(name string, into *int, most int) {
		if !p.Has(name) || err != nil {
			return
		}
		n, e := strconv.Atoi(p.Get(name))
		if e != nil || n < 1 || n > most {
			err = badRequest("%s: %q is not in 1..%d", name, p.Get(name), most)
		}
		*into = n
	}
	number("limit", &q.limit, maxResults)
	number("after", &q.after, 1<<31-1)
	if err != nil {
		return nil, err
	}
	return v.search(q)
}
