//go:build !wasm

package live

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log"
	"net"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"golang.org/x/net/netutil"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/internal/live/server"
)

const (
	maxTCPConns     = 2048
	shutdownTimeout = 2 * time.Second
)

// web is an HTTP server that has its ports, and serves nothing yet.
type web struct {
	config    server.Config
	listeners []net.Listener
}

// listen checks the options that all servers have, takes the ports, and derives the server's URLs from them.
func (s *Server) listen() (*web, error) {
	o := &s.options
	w := new(web)
	err := o.configureWeb(&w.config)
	if err != nil {
		return nil, err
	}
	certificate, err := openCertificate(o)
	if err != nil {
		return nil, err
	}
	name, _, err := net.SplitHostPort(o.Listen)
	if err != nil {
		return nil, fmt.Errorf("--listen %q is not an address such as 127.0.0.1:8470", o.Listen)
	}
	l, err := s.listenTCP(o.Listen)
	if err != nil {
		return nil, err
	}
	bound := l.Addr().(*net.TCPAddr).AddrPort()
	ip := bound.Addr().Unmap()
	if ip.IsUnspecified() {
		name = "localhost"
	}
	host := net.JoinHostPort(name, strconv.Itoa(int(bound.Port())))
	w.config.Names, w.listeners = []string{name}, []net.Listener{l}
	s.LocalURL = "http://" + host
	s.URL, s.Loopback = s.LocalURL, ip.IsLoopback()
	if certificate != nil {
		// The server's own nodes use a port without TLS, since the certificate need not name this host as it knows itself.
		local, err := s.listenTCP("127.0.0.1:0")
		if err != nil {
			return nil, err
		}
		w.listeners = []net.Listener{tls.NewListener(l, &tls.Config{GetCertificate: certificate.current}), local}
		s.URL, s.LocalURL = "https://"+host, "http://"+local.Addr().String()
	}
	public := w.config.Public
	if public != nil {
		s.URL, s.Loopback = public.String(), s.Loopback && isLoopback(public.Hostname())
	}
	err = s.openPort()
	if err != nil {
		return nil, err
	}
	return w, s.startRelay()
}

// openPort takes the UDP port, if that is fixed.
func (s *Server) openPort() error {
	o, err := s.options.nodeOptions(s.Loopback)
	if err != nil || o.UDP.Port() == 0 {
		return err
	}
	s.port, err = native.OpenPort(&o)
	if err == nil {
		s.onClose(s.port.Close)
	}
	return err
}

func (o *Options) configureWeb(c *server.Config) (err error) {
	_, err = o.nodeOptions(false)
	if err != nil {
		return err
	}
	if o.URL != "" {
		c.Public, err = parseServerURL(o.URL)
	}
	if err != nil {
		return fmt.Errorf("--url %w", err)
	}
	c.Pages, err = o.pageOrigins()
	if err == nil && o.Assets != "" {
		c.Assets, err = server.OpenAssets(o.Assets)
	}
	return err
}

func (s *Server) listenTCP(address string) (net.Listener, error) {
	l, err := net.Listen("tcp", address)
	if errors.Is(err, syscall.EADDRINUSE) {
		return nil, fmt.Errorf("--listen %s: the port is in use. Stop the program that has it, or choose another port", address)
	}
	if err != nil {
		return nil, fmt.Errorf("--listen %s: %w", address, err)
	}
	s.onClose(func() error {
		l.Close() // the HTTP server has closed it, if that had begun
		return nil
	})
	return netutil.LimitListener(l, maxTCPConns), nil
}

// serve starts the routes. The space's other servers serve the page too, so their origins are allowed.
func (s *Server) serve(w *web, issuer secret, otherServers []string) {
	c := w.config
	c.Hosted, c.Admit, c.Found, c.Founder = s.hosted(issuer), s.admit, s.foundAnother, s.serveFounder
	if !s.isFurther() {
		c.Founded, c.Return = s.keysForFollower, s.serveReturn
	}
	c.Pages, c.AnyPage = slices.Concat(c.Pages, otherServers), s.Sealed
	s.routes = server.New(c)
	for _, f := range s.foundedServers() {
		s.routes.Host(f.space.id, f.hosted(f.space.issuer))
	}
	s.routes.Handle("GET "+healthPath, http.HandlerFunc(s.health))
	s.routes.Share(stallPath, s.serveStall)
	h := s.routes.HTTP()
	h.ErrorLog = log.New(logWriter(s.options.log), "", 0)
	for _, l := range w.listeners {
		go func() {
			err := h.Serve(l)
			if !errors.Is(err, http.ErrServerClosed) {
				s.fail(err)
			}
		}()
	}
	s.onClose(func() error {
		s.routes.Close()
		ctx, cancel := context.WithTimeout(context.Background(), shutdownTimeout)
		defer cancel()
		if h.Shutdown(ctx) != nil {
			h.Close()
		}
		return nil
	})
}

type logWriter func(string)

// Write leaves out failed handshakes, of which a public port sees many.
func (w logWriter) Write(line []byte) (int, error) {
	if !strings.Contains(string(line), "TLS handshake error") {
		w(strings.TrimSpace(string(line)))
	}
	return len(line), nil
}
