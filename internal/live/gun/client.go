//go:build !wasm

package gun

import (
	"context"
	"time"

	"github.com/coder/websocket"
	"golang.org/x/time/rate"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// client is one connection. Gateway.mu guards the fields that change.
type client struct {
	ctx    context.Context
	cancel context.CancelFunc
	conn   *websocket.Conn

	souls   map[string]bool
	parked  []*put
	queue   [][]byte
	backlog int // bytes in queue, or being written
	queued  chan struct{}
}

// send queues a message. A client that does not read is disconnected, so that it holds up nobody.
func (c *client) send(b []byte) {
	if c.backlog += len(b); c.backlog > maxBacklog {
		c.cancel()
		return
	}
	c.queue = append(c.queue, b)
	select {
	case c.queued <- struct{}{}:
	default:
	}
}

// serve reads a client's messages until its connection ends.
func (g *Gateway) serve(conn *websocket.Conn) {
	c := &client{conn: conn, souls: map[string]bool{}, queued: make(chan struct{}, 1)}
	c.ctx, c.cancel = context.WithCancel(g.ctx)
	defer func() {
		c.cancel()
		conn.CloseNow()
		g.mu.Lock()
		defer g.mu.Unlock()
		g.unsubscribe(c)
	}()
	go g.write(c)
	go c.ping()
	conn.SetReadLimit(maxFrame)
	bytes, messages := rate.NewLimiter(bytesPerSecond, byteBurst), rate.NewLimiter(messagesPerSecond, messageBurst)
	for {
		_, frame, err := conn.Read(c.ctx)
		if err != nil || bytes.WaitN(c.ctx, len(frame)) != nil {
			return
		}
		requests, err := parseFrame(frame)
		if err != nil {
			requests = []request{{err: err}}
		}
		if messages.WaitN(c.ctx, max(1, len(requests))) != nil {
			return
		}
		for _, r := range requests {
			// As in GUN, a write takes effect no earlier than its state. So any later change gets a greater state.
			if wait := ahead(r.put); wait > maxAhead {
				r.err = step.DenyInvalid.Errorf("the put is dated more than %v ahead of the gateway's clock: set the client's clock", maxAhead)
			} else if !sleep(c.ctx, wait) {
				return
			}
			g.handle(c, r)
		}
	}
}

func (g *Gateway) handle(c *client, r request) {
	g.mu.Lock()
	defer g.mu.Unlock()
	switch {
	case r.err != nil:
	case r.hello:
		c.send(g.encode(map[string]any{"dam": "?", "pid": g.name}, r.id))
	case r.get != nil:
		g.catchUp()
		r.err = g.get(c, r.id, r.get)
	case r.put != nil:
		g.catchUp()
		r.err = g.put(c, r.id, r.put)
	}
	if r.err != nil {
		g.refuse(c, r.id, r.err)
	}
}

// write sends the queued messages until the connection ends.
func (g *Gateway) write(c *client) {
	defer c.cancel()
	for {
		select {
		case <-c.queued:
		case <-c.ctx.Done():
			return
		}
		g.mu.Lock()
		queue := c.queue
		c.queue = nil
		g.mu.Unlock()
		sent := 0
		for _, b := range queue {
			ctx, cancel := context.WithTimeout(c.ctx, sendTimeout)
			err := c.conn.Write(ctx, websocket.MessageText, b)
			if cancel(); err != nil {
				return
			}
			sent += len(b)
		}
		g.mu.Lock()
		c.backlog -= sent
		g.mu.Unlock()
	}
}

// ping ends the connection of a client that has vanished.
func (c *client) ping() {
	defer c.cancel()
	for sleep(c.ctx, pingEvery) {
		ctx, cancel := context.WithTimeout(c.ctx, sendTimeout)
		err := c.conn.Ping(ctx)
		if cancel(); err != nil {
			return
		}
	}
}

// sleep reports whether ctx has outlasted a duration.
func sleep(ctx context.Context, d time.Duration) bool {
	if d > 0 {
		select {
		case <-time.After(d):
		case <-ctx.Done():
		}
	}
	return ctx.Err() == nil
}
