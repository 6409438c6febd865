//go:build !wasm

// Package server is the HTTP side of live spaces: the page's files, joining, the applications that wait for a member, and the
// signaling services. It stores nothing.
package server

import (
	"context"
	"encoding/json"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/internal/live/signaling"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Config is what a server needs.
type Config struct {
	Assets *Assets  // nil serves no page
	Names  []string // the host names that requests may use, besides localhost and IP addresses
	Public *url.URL // where a reverse proxy offers the server, or nil

	Origins map[string][]string // by path: the foreign origins that may use it

	// Pages are the origins of other hosts of the page, which may join and use the signaling service. AnyPage lets all do so.
	Pages   []string
	AnyPage bool

	Hosted // the first space

	// Admit checks a well-formed request's token and grants its role. A *Refusal or a *Pending goes to the client as it is.
	Admit func(context.Context, *setup.JoinRequest) (*setup.Admission, error)

	// Found takes a member's well-formed request for a space, and Founded a further server's for the keys of those. Each may be nil.
	Found   func(*setup.FoundRequest) (setup.Pending, error)
	Founded func(*setup.FoundedRequest) (setup.Founded, error)

	// Return takes a founded space back. It may be nil.
	Return func(*setup.ReturnRequest) error

	// Founder takes a well-formed and signed request to rename or delete a space. It may be nil.
	Founder func(*setup.FounderRequest) error

	Limits Limits // the zero value means DefaultLimits
}

// Server is an http.Handler. It refuses requests under a foreign host name or from a foreign origin, also on the routes
// that Handle adds.
type Server struct {
	config     Config
	mux        *http.ServeMux
	ctx        context.Context // ends at Close
	cancel     context.CancelFunc
	joins      *sourceRates
	handshakes *sourceRates
	sockets    *quota
	shared     map[string]bool // the paths that pages of other hosts may use

	hosting sync.Mutex
	spaces  []*hosted // a removal replaces the slice
}

// contentPolicy lets the page run its own scripts, WebAssembly and workers, and load nothing from elsewhere. It may connect
// to the servers of any space. Inline styles are allowed because the editor reads those of pasted HTML, in a detached
// document that inherits the policy. index.html repeats it for static hosts.
const contentPolicy = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; worker-src 'self'; " +
	"style-src 'self' 'unsafe-inline'; img-src 'self' data: blob:; font-src 'self'; " +
	"connect-src 'self' https: wss: http://localhost:* ws://localhost:* http://127.0.0.1:* ws://127.0.0.1:*; base-uri 'none'; " +
	"form-action 'none'; frame-ancestors 'none'"

// New starts the signaling service. The caller must close the result.
func New(c Config) *Server {
	if c.Limits == (Limits{}) {
		c.Limits = DefaultLimits()
	}
	s := &Server{
		config: c, mux: http.NewServeMux(),
		joins: newSourceRates(c.Limits.Joins), handshakes: newSourceRates(c.Limits.Handshakes),
		sockets: newQuota(c.Limits.Sockets, c.Limits.SocketsPerSource),
		shared:  map[string]bool{signaling.Path: true},
	}
	s.ctx, s.cancel = context.WithCancel(context.Background())
	s.Host(op.SpaceID{}, c.Hosted)
	s.handleJSON("/join", maxJoinBytes, s.join)
	if c.FirstStart != nil {
		s.handleJSON(setup.FirstStartPath, maxJoinBytes, s.firstStart)
	}
	if c.Space != nil {
		s.handleJSON("/admission", maxJoinBytes, s.admission)
		s.handleJSON("/applicants", maxJoinBytes, s.applicants)
		s.handleJSON("/refusal", maxJoinBytes, s.refusal)
		s.handleJSON(setup.ActivityPath, maxListBytes, s.activity)
		s.handleJSON(setup.NewsPath, maxListBytes, s.news)
		s.handleJSON(setup.MembershipsPath, maxJoinBytes, s.memberships)
	}
	if c.Found != nil {
		s.handleJSON(setup.FoundPath, maxJoinBytes, s.found)
	}
	if c.Founded != nil {
		s.handleJSON(setup.FoundedPath, maxListBytes, s.founded)
	}
	if c.Return != nil {
		s.handleJSON(setup.ReturnPath, maxJoinBytes, s.takeBack)
	}
	if c.Founder != nil {
		s.handleJSON(setup.FounderPath, maxJoinBytes, s.founder)
	}
	if c.Charter != nil {
		s.handleJSON(setup.ReleasesPath, maxJoinBytes, s.releases)
		s.handleJSON(setup.UpgradePath, maxJoinBytes, s.upgrade)
	}
	s.mux.HandleFunc(signaling.Path, s.signal)
	if c.Assets != nil {
		s.mux.Handle("/", c.Assets)
	}
	return s
}

// Handle adds a route, as http.ServeMux does.
func (s *Server) Handle(pattern string, h http.Handler) { s.mux.Handle(pattern, h) }

// Share adds a route for GET that the space's pages on other origins may read too. Call it before serving.
func (s *Server) Share(path string, h http.HandlerFunc) {
	s.shared[path] = true
	s.mux.Handle("GET "+path, h)
}

// HTTP returns an HTTP server with limits on slow and large requests.
func (s *Server) HTTP() *http.Server {
	return &http.Server{Handler: s, ReadTimeout: s.config.Limits.Timeout, IdleTimeout: time.Minute, MaxHeaderBytes: maxHeaderBytes}
}

// Close disconnects the signaling services' clients, which http.Server does not.
func (s *Server) Close() { s.cancel() }

func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	h.Set("Content-Security-Policy", contentPolicy)
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "same-origin")
	h.Set("Cross-Origin-Opener-Policy", "same-origin")
	h.Set("Cross-Origin-Embedder-Policy", "require-corp")
	h.Set("Cross-Origin-Resource-Policy", "same-origin")
	if s.shared[r.URL.Path] {
		h.Set("Access-Control-Allow-Origin", "*") // also for a refusal, so that the page can show it
	}
	switch {
	case !s.knowsHost(r.Host):
		refuse(w, http.StatusForbidden, "the server does not answer under this host name: start it with --url")
	case !s.allowsOrigin(r) && !(s.shared[r.URL.Path] && r.Method == http.MethodOptions):
		refuse(w, http.StatusForbidden, "the request comes from a page of another origin, which the server must name with --page")
	default:
		s.mux.ServeHTTP(w, r)
	}
}

// knowsHost prevents DNS rebinding, in which another site points its own name at this server.
func (s *Server) knowsHost(host string) bool {
	name := strings.ToLower((&url.URL{Host: host}).Hostname())
	if _, err := netip.ParseAddr(name); err == nil || name == "localhost" {
		return true
	}
	matches := func(known string) bool { return known != "" && strings.EqualFold(known, name) }
	return slices.ContainsFunc(s.config.Names, matches) || s.config.Public != nil && matches(s.config.Public.Hostname())
}

// allowsOrigin accepts the server's own page, and programs other than browsers, which name no origin.
func (s *Server) allowsOrigin(r *http.Request) bool {
	origin, public := r.Header.Get("Origin"), s.config.Public
	isOrigin := func(o string) bool { return strings.EqualFold(o, origin) }
	if slices.ContainsFunc(s.config.Origins[r.URL.Path], isOrigin) {
		return true
	}
	if s.shared[r.URL.Path] && (s.config.AnyPage || slices.ContainsFunc(s.config.Pages, isOrigin)) {
		return true
	}
	if r.TLS != nil {
		return origin == "" || isOrigin("https://"+r.Host) || public != nil && isOrigin(public.String())
	}
	if public != nil && strings.EqualFold(r.Host, public.Host) && public.Scheme == "https" {
		return origin == "" || strings.EqualFold(origin, "https://"+public.Host)
	}
	return origin == "" || strings.EqualFold(origin, "http://"+r.Host) || public != nil && strings.EqualFold(origin, public.Scheme+"://"+public.Host)
}

// sourceOf returns what the limits count as one client: an IPv4 address, or an IPv6 network of 64 bits.
func sourceOf(r *http.Request) netip.Prefix {
	host, _, _ := net.SplitHostPort(r.RemoteAddr)
	ip, _ := netip.ParseAddr(host)
	ip = ip.Unmap().WithZone("")
	return netip.PrefixFrom(ip, min(ip.BitLen(), 64)).Masked()
}

func refuse(w http.ResponseWriter, status int, why string) {
	if status == http.StatusTooManyRequests {
		w.Header().Set("Retry-After", "1")
	}
	respond(w, status, map[string]string{"error": why})
}

func respond(w http.ResponseWriter, status int, body any) {
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	w.WriteHeader(status)
	json.NewEncoder(w).Encode(body) // it fails only if the client has gone
}
