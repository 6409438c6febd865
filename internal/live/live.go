//go:build !wasm

// Package live runs one real space from a data folder: the HTTP server with the page and the signaling service, and the
// beacon. Its subpackages are the parts.
package live

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/gofrs/flock"
	"golang.org/x/net/netutil"

	"github.com/lifegraph-os/lgos-sim/internal/live/gun"
	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/internal/live/server"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Options says where and how to serve a space.
type Options struct {
	NodeOptions
	Listen   string // HOST:PORT
	URL      string // the origin under which users reach the server, if that is not Listen
	Assets   string // the folder of the built page; without it, only programs can join
	Name     string // of a space that is founded; DefaultName if empty
	NoBeacon bool   // the beacon runs elsewhere
	NewLinks bool   // replace the invitation links

	Gun        bool     // serve the GUN gateway
	GunOrigins []string // whose pages may use it, besides the server's own
}

// DefaultName is the name of a space that was given none.
const DefaultName = "LifeGraph"

const (
	maxNameBytes    = 100
	maxTCPConns     = 2048
	lockWait        = 500 * time.Millisecond // the system may take a moment to release the lock of a killed process
	shutdownTimeout = 2 * time.Second
)

// Server is a running space.
type Server struct {
	URL                     string // for users
	LocalURL                string // for programs on this host
	Loopback                bool   // only this host can reach it
	Name                    string // of the space
	Founded                 bool   // by this start
	MemberToken, AdminToken string
	GunURL                  string // with its key; empty without a gateway
	GunIdentity             op.Key

	options Options
	keys    *keys
	routes  *server.Server
	closers []func() error // in the order of opening
	failed  chan error

	// The node that is signed in as the owner, and grants roles: the beacon, or else a plain node.
	owner    *native.Node
	ready    chan struct{} // closed once it is signed in
	granting sync.Mutex
	scanned  map[op.ID]bool  // operations searched for revocations
	removed  map[op.Key]bool // the identities that those name
}

// Start opens the space of a data folder, or founds one, and serves it.
func Start(o Options) (*Server, error) {
	s := &Server{
		options: o, failed: make(chan error, 3), ready: make(chan struct{}), scanned: map[op.ID]bool{}, removed: map[op.Key]bool{},
	}
	if err := s.start(); err != nil {
		s.Close()
		return nil, err
	}
	return s, nil
}

// start checks the options and takes the port before it writes anything.
func (s *Server) start() error {
	config, err := s.options.check()
	if err != nil {
		return err
	}
	listener, err := s.listen(&config)
	if err != nil {
		return err
	}
	if err := s.openData(); err != nil {
		listener.Close()
		return err
	}
	config.Issuer, config.Admit = s.keys.publicKey("issuer"), s.admit
	s.serve(config, listener)
	if err := s.startOwner(); err != nil || !s.options.Gun {
		return err
	}
	if err := s.startGateway(); err != nil {
		return fmt.Errorf("--gun: %w", err)
	}
	return nil
}

func (o *Options) check() (c server.Config, err error) {
	if len(o.Name) > maxNameBytes || !utf8.ValidString(o.Name) || strings.ContainsFunc(o.Name, unicode.IsControl) {
		return c, fmt.Errorf("--name must be one line of text, of at most %d bytes", maxNameBytes)
	}
	if _, err := native.ICEServers(o.ICEServers); err != nil {
		return c, err
	}
	if o.URL != "" {
		if c.Public, err = parseServerURL(o.URL); err != nil {
			return c, fmt.Errorf("--url %w", err)
		}
	}
	origins, err := o.gunOrigins()
	if err != nil {
		return c, err
	}
	c.Origins = map[string][]string{gun.Path: origins}
	if o.Assets != "" {
		c.Assets, err = server.OpenAssets(o.Assets)
	}
	return c, err
}

// listen takes the port and derives the server's URLs from it.
func (s *Server) listen(c *server.Config) (net.Listener, error) {
	address := s.options.Listen
	name, _, err := net.SplitHostPort(address)
	if err != nil {
		return nil, fmt.Errorf("--listen %q is not an address such as 127.0.0.1:8470", address)
	}
	l, err := net.Listen("tcp", address)
	if errors.Is(err, syscall.EADDRINUSE) {
		return nil, fmt.Errorf("--listen %s: the port is in use. Stop the program that has it, or choose another port", address)
	}
	if err != nil {
		return nil, fmt.Errorf("--listen %s: %w", address, err)
	}
	bound := l.Addr().(*net.TCPAddr).AddrPort()
	ip, port := bound.Addr().Unmap(), strconv.Itoa(int(bound.Port()))
	if ip.IsUnspecified() {
		name = "localhost"
	}
	c.Names = []string{name}
	s.LocalURL = "http://" + net.JoinHostPort(name, port)
	s.URL, s.Loopback = s.LocalURL, ip.IsLoopback()
	if c.Public != nil {
		s.URL, s.Loopback = c.Public.String(), s.Loopback && isLoopback(c.Public.Hostname())
	}
	return netutil.LimitListener(l, maxTCPConns), nil
}

// openData locks the data folder and reads or creates its keys.
func (s *Server) openData() (err error) {
	o := &s.options
	if err := os.MkdirAll(o.Data, 0o700); err != nil {
		return fmt.Errorf("--data %s cannot be a data folder: %w", o.Data, err)
	}
	lock := flock.New(filepath.Join(o.Data, lockFile))
	ctx, cancel := context.WithTimeout(context.Background(), lockWait)
	defer cancel()
	if _, err := lock.TryLockContext(ctx, lockWait/10); errors.Is(err, context.DeadlineExceeded) {
		return fmt.Errorf("--data %s is in use by another `lgos-sim live`: stop that one, or choose another folder", o.Data)
	} else if err != nil {
		return fmt.Errorf("--data %s cannot be locked: %w", o.Data, err)
	}
	s.closers = append(s.closers, lock.Close)
	if s.keys, s.Founded, err = openKeys(o.Data, cmp.Or(o.Name, DefaultName)); err != nil {
		return err
	}
	if s.Name = s.keys.name; o.Name != "" && o.Name != s.Name {
		return fmt.Errorf("--name %q: the space in %s is called %q for good. For a new space, choose another --data folder", o.Name, o.Data, s.Name)
	}
	if o.NewLinks {
		s.keys.Links++
		if err := s.keys.save(o.Data); err != nil {
			return err
		}
	}
	s.MemberToken, s.AdminToken = s.keys.token(op.Member), s.keys.token(op.Admin)
	return writeBeaconKeys(&o.NodeOptions, s.keys, s.Founded)
}

func (s *Server) serve(c server.Config, l net.Listener) {
	s.routes = server.New(c)
	web := s.routes.HTTP()
	web.ErrorLog = log.New(logWriter(s.options.log), "", 0)
	go func() {
		if err := web.Serve(l); !errors.Is(err, http.ErrServerClosed) {
			s.failed <- err
		}
	}()
	s.closers = append(s.closers, func() error {
		s.routes.Close()
		ctx, cancel := context.WithTimeout(context.Background(), shutdownTimeout)
		defer cancel()
		if web.Shutdown(ctx) != nil {
			web.Close()
		}
		l.Close() // Serve may not have begun
		return nil
	})
}

type logWriter func(string)

func (w logWriter) Write(line []byte) (int, error) {
	w(strings.TrimSpace(string(line)))
	return len(line), nil
}

func (s *Server) startOwner() (err error) {
	if o := s.options.NodeOptions; s.options.NoBeacon {
		s.owner, err = o.open(s.keys.ownSetup(ownerAddress, o.ICEServers), ownerStore, s.LocalURL, s.Loopback)
	} else {
		s.owner, err = openBeacon(o, s.LocalURL, s.Loopback)
	}
	if err != nil {
		return err
	}
	s.closers = append(s.closers, s.owner.Close)
	if err := s.owner.SignIn(context.Background(), s.keys.derive("owner")); err != nil {
		return err
	}
	close(s.ready)
	go func() { s.failed <- s.owner.Err() }()
	return nil
}

// Link returns the invitation link with a token. The token is in the fragment, which browsers send to no server.
func (s *Server) Link(token string) string { return s.URL + "/#join=" + token }

// Secret returns 32 secret bytes for a purpose, which are the same at every start.
func (s *Server) Secret(purpose string) []byte { return s.keys.derive("extension " + purpose) }

// Handle adds a route behind the server's checks of host and origin.
func (s *Server) Handle(pattern string, h http.Handler) { s.routes.Handle(pattern, h) }

// Wait returns nil when ctx ends, or the error with which the server or its node has stopped before.
func (s *Server) Wait(ctx context.Context) error {
	select {
	case <-ctx.Done():
		return nil
	case err := <-s.failed:
		return err
	}
}

// Close stops the node and the server, and releases the data folder.
func (s *Server) Close() (err error) {
	for _, closer := range slices.Backward(s.closers) {
		err = errors.Join(err, closer())
	}
	s.closers = nil
	return err
}
