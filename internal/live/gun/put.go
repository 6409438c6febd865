//go:build !wasm

package gun

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// put is a client's write that has not been answered.
type put struct {
	update
	id    string
	graph graph
	timer *time.Timer // ends its parking
}

// ahead returns how far the latest state of a put is in the future, up to an hour.
func ahead(g graph) time.Duration {
	now, ms := stateOf(time.Now()), 0.0
	for _, v := range g {
		for _, f := range v {
			ms = max(ms, f.state-now)
		}
	}
	return time.Duration(min(ms*float64(time.Millisecond), float64(time.Hour)))
}

// put carries out a write. One that links a message whose text has not arrived is parked, and tried again after each of
// the client's next puts.
func (g *Gateway) put(c *client, id string, nodes graph) error {
	fields := 0
	for _, v := range nodes {
		fields += len(v)
	}
	if g.awaited >= maxAwaited {
		return step.DenyLimit.Errorf("%d puts wait for the beacons already", maxAwaited)
	}
	if !g.writeRate.AllowN(time.Now(), fields) {
		return step.DenyLimit.Errorf("the gateway writes at most %d fields a second; try again", fieldsPerSecond)
	}
	p := &put{update: update{space: g.space}, id: id, graph: nodes}
	err := p.apply(nodes)
	if errors.Is(err, errTextMissing) && len(c.parked) < maxParked {
		c.parked = append(c.parked, p)
		p.timer = time.AfterFunc(parkFor, func() {
			g.mu.Lock()
			defer g.mu.Unlock()
			g.retry(c, p, true)
		})
	} else {
		g.finish(c, p, err)
	}
	for _, other := range slices.Clone(c.parked) {
		if other != p && linksInto(other.graph, nodes) {
			g.retry(c, other, false)
		}
	}
	return nil
}

func linksInto(from, to graph) bool {
	for _, v := range from {
		for _, f := range v {
			if l, ok := f.value.(link); ok && to[string(l)] != nil {
				return true
			}
		}
	}
	return false
}

// retry applies a parked put again, in which the fields that it has written change nothing.
func (g *Gateway) retry(c *client, p *put, last bool) {
	i := slices.Index(c.parked, p)
	if i < 0 {
		return
	}
	if err := p.apply(p.graph); last || !errors.Is(err, errTextMissing) {
		p.timer.Stop()
		c.parked = slices.Delete(c.parked, i, i+1)
		g.finish(c, p, err)
	}
}

// durable is the ok of an acknowledgement. A client's own store also answers with {"": 1}, but never with more.
var durable = json.RawMessage(`{"":1,"durable":true}`)

// finish refuses a put, or acknowledges it once its operations are durable.
func (g *Gateway) finish(c *client, p *put, err error) {
	if err != nil {
		g.correct(c, p.graph)
		g.refuse(c, p.id, err)
		return
	}
	g.awaited++
	signed := g.space.signed
	go func() {
		ctx, cancel := context.WithTimeout(g.ctx, durableWait)
		defer cancel()
		if len(p.writes) == 0 {
			err = g.awaitEarlier(ctx, signed)
		}
		for i := 0; i < len(p.writes) && err == nil; i++ {
			err = p.writes[i].Durable(ctx)
		}
		g.mu.Lock()
		defer g.mu.Unlock()
		if g.awaited--; err != nil {
			g.refuse(c, p.id, errors.New("not durable yet: the gateway has signed and saved the write, but no beacon has confirmed it"))
		} else if p.id != "" {
			c.send(g.encode(map[string]any{"ok": durable}, p.id))
		}
	}()
}

// awaitEarlier waits until the gateway's operations are durable, up to the moment at which it had signed so many. A put
// that changes nothing relies on them: it may repeat one that was not durable yet, also from before a restart. They become
// durable in order.
func (g *Gateway) awaitEarlier(ctx context.Context, signed int) error {
	for {
		g.mu.Lock()
		later := g.space.signed - signed
		g.mu.Unlock()
		var storage struct{ Undurable int }
		err := g.space.node.Read(ctx, "view_storage", nil, &storage)
		if err != nil || storage.Undurable <= later {
			return err
		}
		if !sleep(ctx, storagePoll) {
			return ctx.Err()
		}
	}
}

// correct replaces the values that a refused put has left in its client's copy of chat or of the root. They have a later
// state than the true ones, so the client would keep them for ever.
func (g *Gateway) correct(c *client, refused graph) {
	for _, soul := range sortedKeys(refused) {
		if kindOf(soul) == freeKind {
			_, bound, _ := g.space.boundMessage(soul)
			if !bound {
				continue
			}
		}
		actual, _ := g.space.read(soul) // without a role there is nothing to show
		wrong := vertex{}
		for key, f := range refused[soul] {
			right, has := actual[key]
			if has && right.value != f.value {
				wrong[key] = field{right.value, f.state + tick}
			}
		}
		for _, m := range putMessages(soul, wrong) {
			c.send(g.encode(m, ""))
		}
	}
}

// refuse sends an error: as the reply to a message, or as a complaint about the connection if there is no id.
func (g *Gateway) refuse(c *client, id string, err error) {
	m := map[string]any{"err": err.Error()}
	if denial, ok := errors.AsType[*step.Denial](err); ok {
		m["code"] = denial.Code
	}
	if id == "" {
		m["dam"] = "!"
	}
	c.send(g.encode(m, id))
}
