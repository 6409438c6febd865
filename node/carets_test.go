package node

import (
	"bytes"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// caretStage has Ann and Bob, whose nodes are linked only through one without a user. Bob watches the carets.
type caretStage struct {
	*writers
	ann, relay, bob *peer
	shown           []string // to Bob
	frames          [][]byte // the bodies that Ann's node has sent
}

const watchRequest = 9

func newCaretStage(t *testing.T, charter op.Charter) *caretStage {
	g := &caretStage{writers: &writers{stage: newStageWith(t, charter, "ann:owner", "bob:member")}}
	g.ann = g.add("ann", wire.Newest)
	g.relay = g.add("relay", wire.Newest, "ann")
	g.bob = g.add("bob", wire.Newest, "relay")
	g.intercept = g.observe
	for _, p := range g.peers {
		p.boot()
	}
	g.ann.signIn("ann")
	g.bob.signIn("bob")
	g.tick(3 * time.Second)
	g.document = g.write(0, "create_document", object{"title": "Plan"})
	g.tick(time.Second)
	g.bob.ask(watchRequest, "view_carets", object{"subscribe": true})
	return g
}

func (g *caretStage) observe(p *peer, e step.Effect) (dropped bool) {
	switch e := e.(type) {
	case *step.Dial:
		return p != g.relay && e.Peer != g.relay.addr
	case *step.Send:
		f, _ := wire.Decode(wire.V5, e.Bytes, new(wire.Holder))
		direct, ok := f.(*wire.Direct)
		ok = ok && string(direct.Topic) != clockTopic
		if ok && p == g.ann {
			g.frames = append(g.frames, bytes.Clone(direct.Body))
		}
	case *step.Reply:
		var view struct {
			Carets []struct {
				User  op.Key
				Caret string
			}
		}
		if e.Request == watchRequest && cbor.Unmarshal(e.Body, &view) == nil {
			g.shown = nil
			for _, c := range view.Carets {
				g.shown = append(g.shown, fmt.Sprint(c.User == keyOf("ann"), " ", c.Caret))
			}
		}
	}
	return false
}

func (g *caretStage) share(caret string) {
	answered(g.t.(*testing.T), g.ann, step.Shown, "share_caret", object{"document": g.document, "caret": caret})
}

// expectAnns checks Bob's view a second later.
func (g *caretStage) expectAnns(when string, carets ...string) {
	g.t.Helper()
	g.tick(time.Second)
	var want []string
	for _, caret := range carets {
		want = append(want, "true "+caret)
	}
	if !slices.Equal(g.shown, want) {
		g.t.Errorf("Bob's view %s (want %q, got %q)", when, want, g.shown)
	}
}

// deliver gives Bob's node the body of a frame.
func (g *caretStage) deliver(body []byte) {
	frame := &wire.Direct{Space: g.space, Topic: []byte("caret"), Body: body}
	for conn := range g.bob.conns {
		g.bob.step(&step.Packet{Conn: conn, Channel: step.Reliable, Bytes: wire.Append(nil, wire.V5, frame)})
	}
}

// TestCarets: a caret crosses a node without a user, signs nothing, is paced, and ends when it is withdrawn or not renewed.
func TestCarets(t *testing.T) {
	for name, secrecy := range map[string]op.Secrecy{"plain": op.Plain, "sealed": op.SharedHistory, "secret history": op.JoinedHistory} {
		t.Run(name, func(t *testing.T) {
			g := newCaretStage(t, op.Charter{Secrecy: secrecy})
			operations := len(g.names)
			for i := range 100 {
				g.share(fmt.Sprint("position ", i))
			}
			g.expectAnns("after 100 moves", "position 99")
			if len(g.frames) != 2 || len(g.names) != operations {
				t.Errorf("100 moves at once (want 2 frames and no operation, got %d and %d)", len(g.frames), len(g.names)-operations)
			}
			readable := bytes.Contains(g.frames[0], []byte("position")) || bytes.Contains(g.frames[0], g.document)
			if readable != (secrecy == op.Plain) {
				t.Errorf("whether the relay can read the caret (want %v, got %v)", secrecy == op.Plain, readable)
			}
			g.share("")
			g.expectAnns("after the withdrawal")
			g.share("back")
			g.tick(28 * time.Second)
			g.expectAnns("within the lease", "back")
			g.tick(time.Second)
			g.expectAnns("after the lease")
		})
	}
}

// TestCaretsCannotBeForged: Bob's node ignores altered and replayed frames.
func TestCaretsCannotBeForged(t *testing.T) {
	g := newCaretStage(t, op.Charter{})
	g.share("first")
	g.expectAnns("at first", "first")
	g.cut = true
	g.share("second")
	first, second := g.frames[0], g.frames[1]
	g.deliver(bytes.Replace(second, []byte("second"), []byte("forged"), 1))
	g.deliver(second[:50])
	g.expectAnns("after altered frames", "first")
	g.deliver(second)
	g.deliver(first)
	g.expectAnns("after the new frame and an old one", "second")
	g.mend()
	g.tick(5 * time.Minute)
	g.deliver(second)
	g.expectAnns("after a late replay")
}
