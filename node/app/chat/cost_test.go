package chat

import (
	"bytes"
	"testing"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// countingAuthors counts the messages that are encoded: each needs its author.
type countingAuthors struct {
	Authors
	calls int
}

func (a *countingAuthors) AuthorOf(o *op.Operation) op.Key {
	a.calls++
	return a.Authors.AuthorOf(o)
}

// viewBody returns a request for the view of a channel.
func viewBody(channel []byte, last int, subscribe bool) []byte {
	body, err := cbor.Marshal(map[string]any{"do": "view_chat", "channel": channel, "last": last, "subscribe": subscribe})
	if err != nil {
		panic(err)
	}
	return body
}

// firstReply returns the first reply to a request for a view.
func firstReply(c *Chat, s *Scene, body []byte) []byte {
	var out step.Effects
	if err := c.View(s, body, 1, &out); err != nil {
		panic(err)
	}
	return out.List[len(out.List)-1].(*step.Reply).Body
}

// TestReadsCostTheirResult reads a growing channel. The work of a read must not depend on the messages that it does not
// show, and no message is encoded again unless it has changed.
func TestReadsCostTheirResult(t *testing.T) {
	const messages, last = 200, 5
	r := newRoom()
	ann := r.person('a')
	channel, _ := r.ask(ann, op.Member, "create_channel", map[string]any{"name": "n"})
	authors := &countingAuthors{Authors: r}
	s := &Scene{Graph: r.graph, Authors: authors}
	var allocations []float64
	for i := 1; i <= messages; i++ {
		if _, err := r.ask(ann, op.Member, "send_message", map[string]any{"channel": channel[:], "text": "t"}); err != nil {
			t.Fatal(err)
		}
		firstReply(r.chat, s, viewBody(channel[:], i%2*last, false))
		if body := viewBody(channel[:], last, false); i == messages/10 || i == messages {
			allocations = append(allocations, testing.AllocsPerRun(10, func() { firstReply(r.chat, s, body) }))
		}
	}
	if authors.calls > messages+20 {
		t.Errorf("reading after each of %d messages encoded %d", messages, authors.calls)
	}
	if allocations[1] > allocations[0]+2 {
		t.Errorf("a read makes %v allocations, and %v with ten times the messages", allocations[0], allocations[1])
	}
	for _, subscribe := range []bool{false, true} {
		authors.calls = 0
		if firstReply(New(), s, viewBody(channel[:], last, subscribe)); authors.calls != last {
			t.Errorf("a first view of %d messages (subscribe: %v) encoded %d", last, subscribe, authors.calls)
		}
	}
}

// TestRecentChannelsAreReleased checks that no watch is left in the graph by a single read, by a channel that has changed
// much since its last read, or by one that was evicted.
func TestRecentChannelsAreReleased(t *testing.T) {
	r := newRoom()
	ann := r.person('a')
	channel, _ := r.ask(ann, op.Member, "create_channel", map[string]any{"name": "n"})
	s := &Scene{Graph: r.graph, Authors: r}
	watched := func() bool {
		r.graph.Drain()
		if _, err := r.ask(ann, op.Member, "send_message", map[string]any{"channel": channel[:], "text": "t"}); err != nil {
			t.Fatal(err)
		}
		return len(r.graph.Drain()) > 0
	}
	for i, want := range []bool{false, true} {
		if firstReply(r.chat, s, viewBody(channel[:], 0, false)); watched() != want {
			t.Fatalf("watched after %d reads: %v", i+1, !want)
		}
	}
	if r.chat.Flush(&r.out); watched() {
		t.Error("a channel with more changes than messages is still watched")
	}
	if firstReply(r.chat, s, viewBody(channel[:], 0, false)); !watched() {
		t.Fatal("the channel is not watched after another read")
	}
	for range maxRecent { // the same channel in other spaces
		firstReply(r.chat, &Scene{Graph: graph.New(known), Authors: r}, viewBody(channel[:], 0, false))
	}
	if watched() {
		t.Error("an evicted channel is still watched")
	}
	if got := firstReply(r.chat, s, viewBody(channel[:], 0, false)); !bytes.Equal(got, Render(r.graph, r, channel, 0)) {
		t.Errorf("after its eviction the channel shows %s", diag(got))
	}
}
