//go:build !wasm

package server

import (
	"bytes"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/coder/websocket"

	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/internal/live/signaling"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// client speaks the signaling protocol message by message.
type client struct {
	t      testing.TB
	socket *websocket.Conn
	nonce  []byte
}

func dial(t testing.TB, server string) *client {
	t.Helper()
	socket, _, err := websocket.Dial(contextOf(t), server+signaling.Path, nil)
	check(t, err)
	t.Cleanup(func() { socket.CloseNow() })
	c := &client{t: t, socket: socket}
	c.nonce = c.read()
	return c
}

func connect(t testing.TB, server string, addr step.Addr) *client {
	t.Helper()
	c := dial(t, server)
	c.write(certified(issuerSeed, addr).Proof(c.nonce))
	if welcome := c.read(); !bytes.Equal(welcome, []byte{1}) {
		t.Fatalf("the handshake ended with %x", welcome)
	}
	return c
}

// write ignores errors, since the server may close the connection in the middle of a message.
func (c *client) write(b []byte) { c.socket.Write(contextOf(c.t), websocket.MessageBinary, b) }

func (c *client) send(f wire.Frame) { c.write(wire.Append(nil, wire.V3, f)) }

func (c *client) read() []byte {
	c.t.Helper()
	_, b, err := c.socket.Read(contextOf(c.t))
	check(c.t, err)
	return b
}

// expectEnd checks that the server sends nothing more and closes the connection, with a reason that contains a text.
func (c *client) expectEnd(reason string) {
	c.t.Helper()
	ctx := contextOf(c.t)
	if _, b, err := c.socket.Read(ctx); err == nil || ctx.Err() != nil || !strings.Contains(err.Error(), reason) {
		c.t.Errorf("got %.20x and %v, want the end of the connection with %q", b, err, reason)
	}
}

func offerTo(peer step.Addr) *wire.Signal {
	return &wire.Signal{Peer: peer, Type: step.Offer, Session: 1, SDP: bytes.Repeat([]byte{'s'}, 4000)}
}

func (c *client) expectSignal(kind step.SDPType, from step.Addr) {
	c.t.Helper()
	f, err := wire.Decode(wire.V3, c.read(), new(wire.Holder))
	if s, ok := f.(*wire.Signal); !ok || s.Type != kind || s.Peer != from {
		c.t.Fatalf("got %v and %v, want the %v of %d", f, err, kind, from)
	}
}

// TestRelay sends more than the service would queue for a client that it is not told has drained.
func TestRelay(t *testing.T) {
	t.Parallel()
	server := listen(t, newServer(t, nil))
	a, b := connect(t, server, 20), connect(t, server, 21)
	for range step.SendLimit / 4000 {
		a.send(offerTo(21))
		b.expectSignal(step.Offer, 20)
	}
	a.send(offerTo(22))
	a.expectSignal(step.Rollback, 22)

	again := connect(t, server, 21)
	b.expectEnd("StatusNormalClosure")
	a.send(offerTo(21))
	again.expectSignal(step.Offer, 20)
}

func TestServiceKeepsNothing(t *testing.T) {
	t.Parallel()
	s := newServer(t, nil)
	server := listen(t, s)
	c := connect(t, server, 20)
	c.socket.CloseNow()
	for ctx, held := contextOf(t), 1; held > 0; time.Sleep(5 * time.Millisecond) {
		check(t, ctx.Err())
		s.sockets.mu.Lock()
		held = s.sockets.total + len(s.sockets.held)
		s.sockets.mu.Unlock()
	}
	other := connect(t, server, 21)
	other.send(offerTo(20))
	other.expectSignal(step.Rollback, 20)
	s.Close()
	other.expectEnd("")
}

func TestHandshakeGuards(t *testing.T) {
	t.Parallel()
	server, valid := listen(t, newServer(t, nil)), certified(issuerSeed, 20)
	for reason, prove := range map[string]func(*client){
		"did not issue the address": func(c *client) { c.write(certified(1, 20).Proof(c.nonce)) },
		"did not issue":             func(c *client) { c.write(append([]byte{9}, valid.Proof(c.nonce)[1:]...)) },
		"did not sign the nonce":    func(c *client) { c.write(valid.Proof(dial(t, server).nonce)) },
		"has 163 bytes":             func(c *client) { c.write(valid.Proof(c.nonce)[1:]) },
		"StatusMessageTooBig":       func(c *client) { c.write(append(valid.Proof(c.nonce), 0, 0)) },
		"must be binary":            func(c *client) { c.socket.Write(contextOf(t), websocket.MessageText, []byte("hello")) },
	} {
		c := dial(t, server)
		prove(c)
		c.expectEnd(reason)
	}
	if _, err := signaling.Dial(contextOf(t), server, certified(1, 20)); err == nil || !strings.Contains(err.Error(), "did not issue the address") {
		t.Errorf("a node of another space is told %v", err)
	}
}

func TestSilentHandshakeEnds(t *testing.T) {
	t.Parallel()
	s := newServer(t, func(c *Config) { c.Limits.Timeout = 100 * time.Millisecond })
	web := httptest.NewServer(s) // without the timeout on headers
	defer web.Close()
	ctx := contextOf(t)
	socket, _, err := websocket.Dial(ctx, web.URL+signaling.Path, nil)
	for check(t, err); err == nil; {
		_, _, err = socket.Read(ctx)
	}
	check(t, ctx.Err())
}

func TestMessageGuards(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		reason  string
		change  func(*Config)
		allowed int // offers that pass first
		message []byte
	}{
		{"StatusNormalClosure", nil, 1, []byte("no signaling")},
		{"StatusMessageTooBig", nil, 1, make([]byte, signaling.MaxMessage+2)},
		{"too many messages", func(c *Config) { c.Limits.Messages = Rate{0, 3} }, 3, wire.Append(nil, wire.V3, offerTo(21))},
		{"too many messages", func(c *Config) { c.Limits.Bytes = Rate{0, 10_000} }, 2, wire.Append(nil, wire.V3, offerTo(21))},
	} {
		client := connect(t, listen(t, newServer(t, c.change)), 20)
		for range c.allowed {
			client.send(offerTo(21))
			client.expectSignal(step.Rollback, 21)
		}
		client.write(c.message)
		client.expectEnd(c.reason)
	}
}

func TestConnectionLimits(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(*Config){
		"in all":     func(c *Config) { c.Limits.Sockets = 2 },
		"per source": func(c *Config) { c.Limits.SocketsPerSource = 2 },
		"rate":       func(c *Config) { c.Limits.Handshakes = Rate{0, 2} },
	} {
		server := listen(t, newServer(t, change))
		connect(t, server, 20)
		dial(t, server)
		if _, response, _ := websocket.Dial(contextOf(t), server+signaling.Path, nil); response == nil || response.StatusCode != http.StatusTooManyRequests {
			t.Errorf("%s: a third connection got %+v", name, response)
		}
	}
}

// FuzzHandshake flips bits of a valid proof, and follows it with any message. The server must accept only the unchanged
// proof, and go on serving.
func FuzzHandshake(f *testing.F) {
	f.Add([]byte{}, setup.ProofBytes, wire.Append(nil, wire.V3, &wire.Register{Spaces: [][32]byte{{1}}}))
	f.Add([]byte{}, setup.ProofBytes, wire.Append(nil, wire.V3, offerTo(20)))
	f.Add([]byte{0, 0, 0, 1}, setup.ProofBytes, []byte{})
	f.Add([]byte{}, 100, []byte{1})
	server := listen(f, newServer(f, func(c *Config) { c.Limits.Handshakes = Rate{1e12, 1e9} }))
	f.Fuzz(func(t *testing.T, flips []byte, length int, message []byte) {
		c := dial(t, server)
		valid := certified(issuerSeed, 20).Proof(c.nonce)
		proof := make([]byte, uint(length)%(2*setup.ProofBytes))
		copy(proof, valid)
		for i := range min(len(flips), len(proof)) {
			proof[i] ^= flips[i]
		}
		c.write(proof)
		if _, _, err := c.socket.Read(contextOf(t)); (err == nil) != bytes.Equal(proof, valid) {
			t.Fatalf("the proof %x, where %x is valid, gave %v", proof, valid, err)
		}
		c.write(message)
		c.socket.Close(websocket.StatusNormalClosure, "") // it waits until the server has read the message
		other := connect(t, server, 21)
		other.send(offerTo(22))
		other.expectSignal(step.Rollback, 22)
	})
}
