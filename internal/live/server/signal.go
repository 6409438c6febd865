//go:build !wasm

package server

import (
	"context"
	"crypto/rand"
	"net/http"
	"sync"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/signaling"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// signal serves one client until its connection ends. The issuer of its address says which space's service it gets.
func (s *Server) signal(w http.ResponseWriter, r *http.Request) {
	source, limits := sourceOf(r), &s.config.Limits
	if !s.handshakes.allow(source, time.Now()) || !s.sockets.acquire(source) {
		refuse(w, http.StatusTooManyRequests, "too many signaling connections: try again in a moment")
		return
	}
	defer s.sockets.release(source)
	spaces := s.allSpaces()
	var issuers []op.Key
	for _, h := range spaces {
		issuers = append(issuers, h.Issuer)
	}
	handshake, cancel := context.WithTimeout(s.ctx, limits.Timeout)
	socket, client, err := signaling.Accept(handshake, w, r, issuers)
	if cancel(); err != nil {
		return
	}
	hub := spaces[client.Issuer].hub
	conn := hub.connect(socket, client.Address)
	var writer sync.WaitGroup
	writer.Go(func() { socket.Flush(func() { hub.deliver(conn, &step.Drained{Conn: conn}) }) })
	defer writer.Wait()
	defer hub.deliver(conn, &step.ConnDown{Conn: conn, Reason: step.Closed})
	defer socket.Close()

	messages, bytes := limits.Messages.limiter(), limits.Bytes.limiter()
	for {
		b, err := socket.Read(hub.ctx)
		if err != nil {
			return
		}
		if !messages.Allow() || !bytes.AllowN(time.Now(), len(b)) {
			socket.Refuse("too many messages")
			return
		}
		hub.deliver(conn, &step.Packet{Conn: conn, Bytes: b})
	}
}

// hub drives the signaling service that the simulator runs. The service limits what it queues for a client, and
// disconnects one that is silent or sends anything but signaling.
type hub struct {
	ctx  context.Context // ends when the server closes, or at stop
	stop context.CancelFunc

	mu      sync.Mutex
	service overlay.Service
	booted  time.Time
	out     step.Effects
	last    step.Conn
	sockets map[step.Conn]*signaling.Conn // those that the service knows
}

func newHub(ctx context.Context) *hub {
	h := &hub{booted: time.Now(), sockets: map[step.Conn]*signaling.Conn{}}
	h.ctx, h.stop = context.WithCancel(ctx)
	boot := &step.Boot{Life: 1}
	rand.Read(boot.Entropy[:])
	h.mu.Lock()
	defer h.mu.Unlock()
	h.step(boot)
	return h
}

func (h *hub) connect(socket *signaling.Conn, addr step.Addr) step.Conn {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.last++
	h.sockets[h.last] = socket
	h.step(&step.ConnUp{Conn: h.last, Peer: addr})
	return h.last
}

// deliver passes on an input about a connection, unless the service has closed it.
func (h *hub) deliver(conn step.Conn, in step.Input) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.sockets[conn] == nil {
		return
	}
	if _, down := in.(*step.ConnDown); down {
		delete(h.sockets, conn)
	}
	h.step(in)
}

// fire delivers the service's one timer, which it sets again only when it has fired.
func (h *hub) fire(id step.TimerID) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.ctx.Err() == nil {
		h.step(&step.Timer{ID: id})
	}
}

func (h *hub) step(in step.Input) {
	defer h.out.Reset()
	h.service.Step(step.Now{Mono: time.Since(h.booted)}, in, &h.out)
	for _, effect := range h.out.List {
		switch e := effect.(type) {
		case *step.Send:
			h.sockets[e.Conn].Send(e.Bytes)
		case *step.Close:
			h.sockets[e.Conn].Close()
			delete(h.sockets, e.Conn)
		case *step.SetTimer:
			id := e.ID
			time.AfterFunc(e.After, func() { h.fire(id) })
		}
	}
}
