package node

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

type hubFields = map[string]any

// hubStage has a user with a guild feed (op1) and a channel (op2), a second user, and two servers that run services.
func hubStage(t *testing.T) (g *stage, ann, eve *peer) {
	g = newStage(t, "ann:owner", "eve:member", "east:member", "west:member")
	g.modules = append(g.modules, module.Stateless("forger", module.Handlers[module.Host]{"forge_digests": forgeDigests}))
	g.intercept = func(_ *peer, e step.Effect) bool { _, isReply := e.(*step.Reply); return isReply }
	ann, eve = g.add("ann", 4), g.add("eve", 4, "ann")
	for _, name := range []string{"east", "west"} {
		seed := seedOf(name)
		g.add(name, 4, "ann").cfg.ServiceIdentity = seed[:]
	}
	for _, p := range g.peers {
		p.boot()
	}
	ann.signIn("ann")
	eve.signIn("eve")
	g.tick(3 * time.Second)
	ann.ask(2, "create_feed", hubFields{"name": "all", "scope": "guild"})
	ann.ask(3, "create_channel", hubFields{"name": "hall"})
	g.tick(time.Second)
	return g, ann, eve
}

// forgeDigests signs a hundred digests with the totals in the request.
func forgeDigests(h module.Host, r module.Request) error {
	var fields map[string]cbor.RawMessage
	if err := cbor.Unmarshal(r.Body, &fields); err != nil {
		return err
	}
	d := op.Draft{Kind: "publish_digest"}
	for range 100 {
		digest := d.Add(op.Mutation{Code: op.CreateNode, Type: "Digest"})
		d.Add(op.Mutation{Code: op.Register, Element: digest, Prop: "totals", Value: fields["totals"]})
	}
	return h.Author(r, d)
}

// hubColumn returns one field of each row of a list in a view.
func hubColumn(view hubFields, list, field string) (column []any) {
	for _, row := range view[list].([]any) {
		column = append(column, row.(map[any]any)[field])
	}
	return column
}

// wantDigests compares the exact and events of each digest that a user sees, and the pending events.
func wantDigests(t *testing.T, p *peer, want string) {
	t.Helper()
	v := answered(t, p, step.Shown, "view_hub", nil)
	if got := fmt.Sprint(hubColumn(v, "digests", "exact"), hubColumn(v, "digests", "events"), v["pending"]); got != want {
		t.Fatalf("the digests are %s, want %s", got, want)
	}
}

func TestBeaconsAggregate(t *testing.T) {
	g, ann, _ := hubStage(t)
	idle := func() {
		t.Helper()
		if g.tick(30 * time.Second); len(g.find("east").node.moduleTimers)+len(g.find("west").node.moduleTimers) > 0 {
			t.Fatal("a server still has a timer")
		}
	}
	idle()
	wantDigests(t, ann, "[] [] 1")

	ann.ask(4, "configure_feed", hubFields{"feed": g.element("op1"), "digest_seconds": 20})
	g.tick(time.Second)
	ann.ask(5, "configure_feed", hubFields{"feed": g.element("op1"), "digest_seconds": 2})
	g.tick(4 * time.Second)
	wantDigests(t, ann, "[true] [1] 0") // the shorter period applied at once, and one server spared the other
	idle()

	ann.ask(6, "send_message", hubFields{"channel": g.element("op2"), "text": "hello"})
	g.tick(time.Second)
	g.cut = true
	g.tick(3 * time.Second)
	g.mend()
	idle()
	wantDigests(t, ann, "[true true true] [0 1 1] 0") // both signed, and the message counts once

	g.find("east").signIn("ann")
	g.find("west").crash()
	ann.ask(7, "send_message", hubFields{"channel": g.element("op2"), "text": "again"})
	g.tick(10 * time.Second)
	wantDigests(t, ann, "[true true true] [0 1 1] 1") // a service does not sign for a user
	g.find("west").boot()
	g.tick(30 * time.Second)
	wantDigests(t, ann, "[true true true true] [1 0 1 1] 0")
}

func TestForgedDigests(t *testing.T) {
	g, ann, eve := hubStage(t)
	ann.ask(4, "publish_digest", nil)
	g.tick(time.Second)
	answered(t, ann, step.Denied, "publish_digest", nil)

	ann.ask(5, "send_message", hubFields{"channel": g.element("op2"), "text": "hello"})
	g.tick(time.Second)
	eve.ask(2, "forge_digests", hubFields{"totals": hubFields{"chat/node_created": uint64(1) << 63}})
	g.tick(time.Second)
	const forged = "false false false false false false false false"
	wantDigests(t, ann, "["+forged+" true] [0 0 0 0 0 0 0 0 1] 1")

	ann.ask(6, "configure_feed", hubFields{"feed": g.element("op1"), "digest_seconds": 2})
	g.tick(10 * time.Second)
	wantDigests(t, ann, "[true "+forged+" true] [1 0 0 0 0 0 0 0 0 1] 0")
}

// TestFeedPages pages through more events than a view considers at once.
func TestFeedPages(t *testing.T) {
	const messages = 140
	g, ann, eve := hubStage(t)
	for i := range messages {
		[]*peer{ann, eve}[i%2].ask(uint64(10+i), "send_message", hubFields{"channel": g.element("op2"), "text": "hello"})
	}
	g.tick(5 * time.Second)
	var seen []string
	for request, more := (hubFields{"feed": g.element("op1"), "limit": 33}), true; more; {
		v := answered(t, eve, step.Shown, "view_feed", request)
		for _, id := range hubColumn(v, "items", "item") {
			seen, request["before"] = append(seen, string(id.([]byte))), id
		}
		more = v["more"].(bool)
	}
	slices.Sort(seen)
	if n, distinct := len(seen), len(slices.Compact(seen)); n != messages+1 || distinct != n {
		t.Errorf("the pages have %d items, %d distinct, want %d", n, distinct, messages+1)
	}
}
