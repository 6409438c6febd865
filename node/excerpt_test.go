package node

import (
	"bytes"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/run/replycbor"
	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// gapStage has ann and bob, and records the replies that bob gets.
type gapStage struct {
	*stage
	ann, bob *peer
	requests uint64
	replies  map[uint64][]step.Reply
}

func newGapStage(t *testing.T, secrecy op.Secrecy) *gapStage {
	g := &gapStage{requests: 100, replies: map[uint64][]step.Reply{}}
	g.stage = newStageWith(t, op.Charter{Version: op.CharterV3, Secrecy: secrecy}, "ann:owner", "bob:member", "eve:member")
	g.ann, g.bob = g.add("ann", wire.V6), g.add("bob", wire.V6, "ann")
	g.intercept = func(_ *peer, e step.Effect) bool {
		r, isReply := e.(*step.Reply)
		if isReply {
			g.replies[r.Request] = append(g.replies[r.Request], step.Reply{Status: r.Status, Body: bytes.Clone(r.Body)})
		}
		return isReply
	}
	for _, p := range g.peers {
		p.boot()
		p.signIn(p.name)
	}
	g.tick(time.Second)
	return g
}

type gapReply struct {
	Op   []byte          `cbor:"op"`
	Code step.DenialCode `cbor:"code"`
	Why  string          `cbor:"why"`
}

func (g *gapStage) do(p *peer, name string, fields map[string]any) (reply gapReply) {
	g.requests++
	p.ask(g.requests, name, fields)
	g.tick(time.Second)
	if err := replycbor.Unmarshal(g.replies[g.requests][0].Body, &reply); err != nil {
		g.t.Fatal(err)
	}
	return reply
}

func (r gapReply) element(index byte) []byte { return append(slices.Clone(r.Op), index) }

// reloadWithout restarts bob offline, from a disk that lacks an operation.
func (g *gapStage) reloadWithout(missing gapReply) {
	e, _ := g.bob.node.journal.Log(g.space).Get(op.ID(missing.Op))
	g.bob.crash()
	g.ann.crash()
	maps.DeleteFunc(g.bob.disk, func(_ string, value []byte) bool { return bytes.Equal(value, e.Op.Bytes) })
	g.bob.boot()
	g.bob.signIn("bob")
}

func (g *gapStage) reconnect() {
	g.ann.boot()
	g.ann.signIn("ann")
	g.tick(30 * time.Second)
}

// view returns what a subscription with patches shows.
func (g *gapStage) view(request uint64) string {
	var view []byte
	for _, r := range g.replies[request] {
		var err error
		if view, err = replycbor.NextView(view, r.Body); err != nil {
			g.t.Fatal(err)
		}
	}
	return string(view)
}

func isPartial(t *testing.T, view []byte) bool {
	t.Helper()
	var fields struct {
		Partial bool `cbor:"partial"`
	}
	if err := cbor.Unmarshal(view, &fields); err != nil {
		t.Fatal(err)
	}
	return fields.Partial
}

func TestViewsFromExcerptArePartial(t *testing.T) {
	g := newGapStage(t, op.Plain)
	channel := g.do(g.bob, "create_channel", map[string]any{"name": "hall"}).element(0)
	gap := g.do(g.ann, "create_goal", map[string]any{"title": "Missing"})
	g.do(g.bob, "send_message", map[string]any{"channel": channel, "text": "hello"})
	g.reloadWithout(gap)
	check := func(want bool) {
		t.Helper()
		for _, view := range []string{"view_access", "view_hub", "list_channels", "view_chat"} {
			fields := map[string]any{}
			if view == "view_chat" {
				fields["channel"] = channel
			}
			g.do(g.bob, view, fields)
			if got := isPartial(t, g.replies[g.requests][0].Body); got != want {
				t.Errorf("%s has partial: %t, want %t", view, got, want)
			}
			inspected := g.bob.node.inspectView(nil, g.bob.node.journal.Log(g.space), keyOf("bob"), g.request(0, view, fields).Body)
			if got := isPartial(t, inspected[1:]); got != want {
				t.Errorf("the inspected %s has partial: %t, want %t", view, got, want)
			}
		}
	}
	check(true)
	g.reconnect()
	check(false)
}

func TestPatchOfWholeViewStaysPartial(t *testing.T) {
	before, after := codec.Encode(map[string]int{"a": 1}), codec.Encode(map[string]int{"b": 2})
	view, err := replycbor.NextView(markPartial(before), markPartial(codec.Patch(before, after)))
	if want := markPartial(after); err != nil || !bytes.Equal(view, want) || !isPartial(t, view) {
		t.Errorf("the patched view is %x (%v), want %x", view, err, want)
	}
}

func TestSubscriptionOutlastsExcerpt(t *testing.T) {
	g := newGapStage(t, op.SharedHistory)
	g.do(g.ann, "create_document", map[string]any{"title": "First"})
	gap := g.do(g.ann, "create_document", map[string]any{"title": "Missing"})
	g.do(g.bob, "create_document", map[string]any{"title": "Mine"})
	g.reloadWithout(gap)
	const kept, ended = 1000, 1001
	g.bob.ask(kept, "view_documents", map[string]any{"subscribe": true, "patches": true})
	g.bob.ask(ended, "view_documents", map[string]any{"subscribe": true})
	g.do(g.bob, "end_subscription", map[string]any{"request": ended})
	want := func(titles ...string) {
		t.Helper()
		for _, title := range []string{"First", "Missing", "Mine", "Offline", "Later"} {
			if got := strings.Contains(g.view(kept), title); got != slices.Contains(titles, title) {
				t.Errorf("want the documents %v, but %s is shown: %v", titles, title, got)
			}
		}
		if got, want := isPartial(t, []byte(g.view(kept))), !slices.Contains(titles, "Missing"); got != want {
			t.Errorf("the view of %v has partial: %t, want %t", titles, got, want)
		}
	}
	want("First", "Mine")
	g.do(g.bob, "create_document", map[string]any{"title": "Offline"})
	want("First", "Mine", "Offline")
	g.reconnect()
	g.do(g.ann, "create_document", map[string]any{"title": "Later"})
	want("First", "Missing", "Mine", "Offline", "Later")
	if len(g.bob.node.excerpts) > 0 || len(g.replies[ended]) != 1 {
		t.Errorf("%d excerpts are left, and the ended subscription got %d replies", len(g.bob.node.excerpts), len(g.replies[ended]))
	}
}

// TestWritesBesideExcerpt checks that a write is denied exactly if the journal lacks what decides its place or its readers.
func TestWritesBesideExcerpt(t *testing.T) {
	eve := keyOf("eve")
	for _, c := range []struct {
		name    string
		secrecy op.Secrecy
		beyond  string // the request that waits beyond the gap
		write   string
		want    step.DenialCode
	}{
		{"a message after a message", op.SharedHistory, "send_message", "send_message", ""},
		{"typing after a message", op.Plain, "send_message", "apply_block_op", ""},
		{"typing after typing", op.Plain, "apply_block_op", "apply_block_op", step.DenyStorage},
		{"a plain message after a removal", op.Plain, "revoke", "send_message", ""},
		{"a sealed message after a removal", op.SharedHistory, "revoke", "send_message", step.DenyStorage},
		{"a message to a channel that has been closed", op.Plain, "create_room", "send_message", step.DenyStorage},
		{"typing after a channel has been closed", op.Plain, "create_room", "apply_block_op", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			g := newGapStage(t, c.secrecy)
			channel := g.do(g.bob, "create_channel", map[string]any{"name": "hall"}).element(0)
			document := g.do(g.bob, "create_document", map[string]any{"title": "Notes"})
			fields := map[string]map[string]any{
				"send_message":   {"channel": channel, "text": "hello"},
				"apply_block_op": {"document": document.element(0), "block": document.element(2), "op": "type", "text": "hello"},
				"revoke":         {"who": [][]byte{eve[:]}},
				"create_room":    {"title": "Plans", "kind": "team", "channel": channel},
			}
			gap := g.do(g.ann, "create_goal", map[string]any{"title": "Missing"})
			by := g.bob
			if c.beyond == "revoke" {
				by = g.ann
			}
			if r := g.do(by, c.beyond, fields[c.beyond]); r.Code != "" {
				t.Fatal(r.Why)
			}
			g.reloadWithout(gap)
			if r := g.do(g.bob, c.write, fields[c.write]); r.Code != c.want {
				t.Errorf("offline: want the code %q, got %q: %s", c.want, r.Code, r.Why)
			}
			g.reconnect()
			if r := g.do(g.bob, c.write, fields[c.write]); r.Code != "" {
				t.Errorf("after catching up: %s", r.Why)
			}
		})
	}
}
