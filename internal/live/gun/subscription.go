//go:build !wasm

package gun

import (
	"bytes"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// subscription is a soul that clients have asked for. In GUN every get subscribes until the connection closes.
type subscription struct {
	clients map[*client]bool
	shown   vertex // as they have it
}

// tick is the least difference between two states of a field.
const tick = 0.001

// originalState is the state of a field of chat that has never changed. Operations carry no time of day, and a client holds
// back a field that is dated after its own clock, so the state precedes every clock and every change.
const originalState = 1

// advance makes a vertex the shown one, and returns the fields that changed. A client takes a field only with a greater
// state than it has, so a change without one gets now, which must not precede the change. A field that is gone becomes null.
func (s *subscription) advance(v vertex, now float64) vertex {
	changed := vertex{}
	show := func(key string, f field) {
		old, has := s.shown[key]
		if has && old.value == f.value && f.state <= old.state {
			return
		}
		if f.state <= old.state {
			f.state = max(now, old.state+tick)
		}
		s.shown[key], changed[key] = f, f
	}
	for key, f := range v {
		show(key, f)
	}
	for key := range s.shown {
		if _, has := v[key]; !has {
			show(key, field{})
		}
	}
	return changed
}

// publish reads a soul and sends what has changed to its subscribers.
func (g *Gateway) publish(soul string, s *subscription, now float64) error {
	v, err := g.space.read(soul)
	if err != nil {
		return err
	}
	for _, m := range putMessages(soul, s.advance(v, now)) {
		b := g.encode(m, "")
		for c := range s.clients {
			c.send(b)
		}
	}
	return nil
}

// get answers a lookup, and subscribes the client to its soul.
func (g *Gateway) get(c *client, id string, q *lookup) error {
	s := g.subscriptions[q.soul]
	switch {
	case !c.souls[q.soul] && len(c.souls) >= maxClientSouls:
		return step.DenyLimit.Errorf("a connection subscribes to at most %d souls", maxClientSouls)
	case s == nil && len(g.subscriptions) >= maxSouls:
		return step.DenyLimit.Errorf("the gateway's clients subscribe to %d souls already", maxSouls)
	case s == nil:
		s = &subscription{clients: map[*client]bool{}, shown: g.idle.take(q.soul)}
	}
	err := g.publish(q.soul, s, g.changedAt)
	if err != nil {
		return err
	}
	g.subscriptions[q.soul], s.clients[c], c.souls[q.soul] = s, true, true
	v := s.shown
	if q.key != "" {
		v = vertex{}
		if f, has := s.shown[q.key]; has {
			v[q.key] = f
		}
	}
	messages := putMessages(q.soul, v)
	if len(messages) == 0 {
		messages = append(messages, map[string]any{}) // not found
	}
	for _, m := range messages {
		c.send(g.encode(m, id))
	}
	return nil
}

func (g *Gateway) unsubscribe(c *client) {
	for soul := range c.souls {
		s := g.subscriptions[soul]
		if delete(s.clients, c); len(s.clients) == 0 {
			delete(g.subscriptions, soul)
			g.idle.keep(soul, s.shown)
		}
	}
}

// catchUp notices whether the node has new operations.
func (g *Gateway) catchUp() {
	if heads := g.space.node.InspectSpace(step.InspectHeads); !bytes.Equal(heads, g.heads) {
		g.heads, g.unpublished = heads, true
		g.changedAt = stateOf(time.Now())
		g.space.forget()
	}
}

// watch publishes changes until the gateway closes. The node has no subscription to arbitrary elements, so it polls the
// heads. It rests as long as it worked, which leaves time for requests.
func (g *Gateway) watch() {
	for rest := pollEvery; sleep(g.ctx, rest); {
		g.mu.Lock()
		began := time.Now()
		g.catchUp()
		g.publishAll()
		rest = max(pollEvery, time.Since(began))
		g.mu.Unlock()
	}
}

func (g *Gateway) publishAll() {
	if !g.unpublished {
		return
	}
	g.unpublished = false
	for soul, s := range g.subscriptions {
		// A read fails without a role, or if an element goes between two requests. The next change repeats it.
		_ = g.publish(soul, s, stateOf(time.Now()))
	}
}
