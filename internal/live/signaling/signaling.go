//go:build !wasm

// Package signaling is the WebSocket between a node and the signaling service: the handshake in which the node proves its
// address, and a send queue that never blocks a process's step.
package signaling

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/coder/websocket"

	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

const (
	// Path is where a server offers the service.
	Path = "/signal"
	// MaxMessage limits the bytes of a message in either direction.
	MaxMessage = 64 << 10

	welcome      = 1 // the server's last message of the handshake
	dialTimeout  = 15 * time.Second
	writeTimeout = 30 * time.Second
)

// Conn is a connection whose handshake is complete.
type Conn struct {
	socket *websocket.Conn

	mu      sync.Mutex
	wake    sync.Cond
	queue   [][]byte
	closing bool
}

func newConn(socket *websocket.Conn) *Conn {
	c := &Conn{socket: socket}
	c.wake.L = &c.mu
	return c
}

// Dial connects to the service of the server at a URL such as http://127.0.0.1:8470.
func Dial(ctx context.Context, server string, s *setup.Setup) (*Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, dialTimeout)
	defer cancel()
	socket, _, err := websocket.Dial(ctx, strings.TrimSuffix(server, "/")+Path, nil)
	if err != nil {
		return nil, err
	}
	socket.SetReadLimit(MaxMessage)
	c := newConn(socket)
	if err := c.prove(ctx, s); err != nil {
		socket.CloseNow()
		if refusal, ok := errors.AsType[websocket.CloseError](err); ok {
			return nil, fmt.Errorf("the server refused the node: %q", refusal.Reason)
		}
		return nil, err
	}
	return c, nil
}

func (c *Conn) prove(ctx context.Context, s *setup.Setup) error {
	nonce, err := c.Read(ctx)
	if err != nil {
		return err
	}
	if len(nonce) != setup.NonceBytes {
		return fmt.Errorf("the server's nonce has %d bytes, want %d", len(nonce), setup.NonceBytes)
	}
	if err := c.socket.Write(ctx, websocket.MessageBinary, s.Proof(nonce)); err != nil {
		return err
	}
	reply, err := c.Read(ctx)
	if err == nil && !bytes.Equal(reply, []byte{welcome}) {
		return errors.New("the server did not confirm the handshake")
	}
	return err
}

// Client is what a handshake has proven.
type Client struct {
	Address step.Addr
	Issuer  int // the index of the one that has certified the address
}

// Accept upgrades a request, and returns what the client proves before ctx ends. The caller must have checked the request's
// origin. After an error the client has been answered.
func Accept(ctx context.Context, w http.ResponseWriter, r *http.Request, issuers []op.Key) (*Conn, Client, error) {
	socket, err := websocket.Accept(w, r, &websocket.AcceptOptions{InsecureSkipVerify: true})
	if err != nil {
		return nil, Client{}, err
	}
	socket.SetReadLimit(setup.ProofBytes)
	c := newConn(socket)
	client, err := c.challenge(ctx, issuers)
	if err != nil {
		socket.CloseNow()
		return nil, Client{}, err
	}
	socket.SetReadLimit(MaxMessage)
	return c, client, nil
}

func (c *Conn) challenge(ctx context.Context, issuers []op.Key) (Client, error) {
	nonce := make([]byte, setup.NonceBytes)
	rand.Read(nonce)
	if err := c.socket.Write(ctx, websocket.MessageBinary, nonce); err != nil {
		return Client{}, err
	}
	proof, err := c.Read(ctx)
	if err != nil {
		return Client{}, err
	}
	addr, issuer, err := setup.CheckProof(issuers, nonce, proof)
	if err != nil {
		c.Refuse(err.Error())
		return Client{}, err
	}
	c.Send([]byte{welcome}) // it leaves once the caller has registered the client and calls Flush
	return Client{addr, issuer}, nil
}

// Read returns the next message. It closes the connection if ctx ends first.
func (c *Conn) Read(ctx context.Context) ([]byte, error) {
	kind, b, err := c.socket.Read(ctx)
	if err == nil && kind != websocket.MessageBinary {
		const reason = "messages must be binary"
		c.Refuse(reason)
		return nil, errors.New(reason)
	}
	return b, err
}

// Send queues a message. The caller limits the queue by what Flush reports.
func (c *Conn) Send(b []byte) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.closing {
		c.queue = append(c.queue, b)
		c.wake.Signal()
	}
}

// Close makes Flush close the connection after the queued messages. It does not block.
func (c *Conn) Close() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.closing = true
	c.wake.Signal()
}

// Refuse closes the connection at once, and gives the other end a reason.
func (c *Conn) Refuse(reason string) { c.socket.Close(websocket.StatusPolicyViolation, reason) }

// Flush writes messages as they are queued, and calls drained for every step.SendCredit bytes. It returns when the
// connection is closed: after Close, or when a write fails.
func (c *Conn) Flush(drained func()) {
	written := 0
	for batch := c.take(); len(batch) > 0; batch = c.take() {
		for _, b := range batch {
			ctx, cancel := context.WithTimeout(context.Background(), writeTimeout)
			err := c.socket.Write(ctx, websocket.MessageBinary, b)
			if cancel(); err != nil {
				c.Close()
				c.socket.CloseNow()
				return
			}
			for written += len(b); written >= step.SendCredit; written -= step.SendCredit {
				drained()
			}
		}
	}
	c.socket.Close(websocket.StatusNormalClosure, "")
}

// take waits for queued messages. It returns none once the connection is closing and the queue is empty.
func (c *Conn) take() (batch [][]byte) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for len(c.queue) == 0 && !c.closing {
		c.wake.Wait()
	}
	batch, c.queue = c.queue, nil
	return batch
}
