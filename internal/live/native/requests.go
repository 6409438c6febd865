//go:build !wasm

package native

import (
	"context"
	"sync"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// requests holds the requests whose replies somebody awaits.
type requests struct {
	lastRequest uint64
	awaited     map[uint64]*Replies
}

// Replies is the stream of replies to one request. They queue until they are taken, so the node never waits for a client.
type Replies struct {
	node  *Node
	id    uint64 // owned by the loop
	write bool   // the stream ends with a Durable or Denied reply

	mu      sync.Mutex
	queue   []step.Reply
	arrived chan struct{}
}

// Submit gives the node a request in CBOR. The caller must close the result.
func (n *Node) Submit(body []byte) *Replies { return n.submit(body, false) }

func (n *Node) submit(body []byte, write bool) *Replies {
	r := &Replies{node: n, write: write, arrived: make(chan struct{}, 1)}
	n.post(func() {
		n.lastRequest++
		r.id, n.awaited[n.lastRequest] = n.lastRequest, r
		n.emit(&step.Request{ID: r.id, Body: body})
	})
	return r
}

func (n *Node) reply(e *step.Reply) {
	r := n.awaited[e.Request]
	if r == nil {
		return
	}
	if r.write && (e.Status == step.Durable || e.Status == step.Denied) {
		delete(n.awaited, e.Request)
	}
	r.mu.Lock()
	r.queue = append(r.queue, *e)
	r.mu.Unlock()
	select {
	case r.arrived <- struct{}{}:
	default:
	}
}

// Next waits for the next reply. Only one goroutine at a time may call it.
func (r *Replies) Next(ctx context.Context) (step.Reply, error) {
	for {
		stopped := context.Cause(r.node.ctx)
		if reply, ok := r.take(); ok {
			return reply, nil
		}
		if stopped != nil {
			return step.Reply{}, stopped
		}
		select {
		case <-r.arrived:
		case <-r.node.ctx.Done():
		case <-ctx.Done():
			return step.Reply{}, ctx.Err()
		}
	}
}

func (r *Replies) take() (reply step.Reply, ok bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(r.queue) == 0 {
		return reply, false
	}
	reply, r.queue[0] = r.queue[0], step.Reply{}
	r.queue = r.queue[1:]
	return reply, true
}

// Close drops further replies. It does not end a subscription in the node.
func (r *Replies) Close() { r.node.post(func() { delete(r.node.awaited, r.id) }) }
