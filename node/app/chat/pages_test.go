package chat

import (
	"bytes"
	"math/rand/v2"
	"runtime"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

func allocatedBy(f func()) int {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	f()
	runtime.ReadMemStats(&after)
	return int(after.TotalAlloc - before.TotalAlloc)
}

// TestWholeChannelCostsItsReply checks that the view of an unchanged channel does nothing for each message but copy its bytes.
func TestWholeChannelCostsItsReply(t *testing.T) {
	const messages = 640
	r := newRoom()
	ann := r.person('a')
	channel, _ := r.ask(ann, op.Member, "create_channel", map[string]any{"name": "n"})
	for range messages {
		if _, err := r.ask(ann, op.Member, "send_message", map[string]any{"channel": channel[:], "text": "t"}); err != nil {
			t.Fatal(err)
		}
	}
	cv := newChannelView(r.graph, r, channel, 0)
	cv.render()
	reply := cap(slices.Grow([]byte(nil), cap(cv.render()))) // as the allocator rounds it
	render := func() { cv.render() }
	least := min(allocatedBy(render), allocatedBy(render), allocatedBy(render)) // the runtime's own allocations count too
	if extra := least - reply; extra > messages {
		t.Errorf("a view of %d messages allocates %d bytes beside its reply", messages, extra)
	}
	for _, it := range cv.items {
		it.bytes = nil // so that a visit counts
	}
	authors := &countingAuthors{Authors: r}
	cv.authors = authors
	if cv.render(); authors.calls > 0 {
		t.Errorf("a view visits %d of %d unchanged messages", authors.calls, messages)
	}
}

// TestPagesFollowChanges has the messages and threads of a channel of several pages come and go.
func TestPagesFollowChanges(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	r := newRoom()
	ann := r.person('a')
	channel, _ := r.ask(ann, op.Member, "create_channel", map[string]any{"name": "n"})
	places := []map[string]any{{}}
	for range 3 {
		thread, _ := r.ask(ann, op.Member, "create_thread", map[string]any{"channel": channel[:], "title": "t"})
		places = append(places, map[string]any{"thread": thread[:]})
	}
	for range 3 * maxPage {
		fields := merge(map[string]any{"channel": channel[:], "text": "t"}, places[random.IntN(len(places))])
		if _, err := r.ask(ann, op.Member, "send_message", fields); err != nil {
			t.Fatal(err)
		}
	}
	s := &Scene{Graph: r.graph, Authors: r}
	for round := range 150 {
		first := 1 + random.IntN([]int{3, len(r.ops) - 1}[round%2])
		changed := r.ops[first:min(first+1+round%2*random.IntN(maxPage), len(r.ops))]
		isLost := random.IntN(3) == 0
		for _, o := range changed {
			if isLost {
				r.graph.SetVoid(o)
			} else {
				r.graph.Revive(o, ann)
			}
		}
		for _, last := range []int{0, random.IntN(4 * maxPage)} {
			got := firstReply(r.chat, s, viewBody(channel[:], last, false))
			if !bytes.Equal(got, Render(r.graph, r, channel, last)) {
				t.Fatalf("round %d: the view of the last %d messages differs from a new one", round, last)
			}
		}
	}
}
