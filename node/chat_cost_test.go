package node

import (
	"fmt"
	"runtime"
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// busyChannel is a channel in which ann writes, and which bob watches on another node.
type busyChannel struct {
	*stage
	ann, bob *peer
	channel  []byte
	threads  [][]byte
	requests uint64
	signed   op.ID // the last operation of either
	shown    int   // views that bob was shown
}

// newBusyChannel fills a channel. Bob has read the first half of it, with a marker for every 100 messages.
func newBusyChannel(t testing.TB, messages int) *busyChannel {
	c := &busyChannel{stage: newStage(t, "ann:owner", "bob:member"), requests: 1}
	c.store, c.intercept = op.NewStore(1<<30), c.observe
	c.ann, c.bob = c.add("ann", 4), c.add("bob", 4, "ann")
	for _, p := range c.peers {
		p.boot()
		p.signIn(p.name)
	}
	c.tick(time.Second)
	c.channel = c.do(c.ann, "create_channel", map[string]any{"name": "hall"})
	// The graph sorts this relation after those of the messages, which therefore cannot simply be appended.
	c.do(c.ann, "set_channel_project", map[string]any{"channel": c.channel, "name": "launch"})
	for range 4 {
		c.threads = append(c.threads, c.do(c.ann, "create_thread", map[string]any{"channel": c.channel, "title": "aside"}))
	}
	c.do(c.bob, "view_inbox", map[string]any{"subscribe": true}) // so that each marker does not build the index
	for i := range messages {
		if c.send(); i%100 == 99 {
			c.tick(50 * time.Millisecond)
			if i < messages/2 {
				c.do(c.bob, "mark_chat_read", map[string]any{"channel": c.channel})
			}
		}
	}
	c.tick(5 * time.Second)
	return c
}

// observe takes the place of the stage's transcript.
func (c *busyChannel) observe(p *peer, e step.Effect) bool {
	switch e := e.(type) {
	case *step.Note:
		if e.Kind == step.NoteAuthored {
			c.signed = e.Op
		}
	case *step.Reply:
		if e.Status == step.Denied {
			c.t.Fatalf("%s was denied: %q", p.name, e.Body)
		} else if e.Status == step.Shown && p == c.bob {
			c.shown++
		}
	default:
		return false
	}
	return true
}

// do makes a request, and returns the element that it creates.
func (c *busyChannel) do(p *peer, do string, fields map[string]any) []byte {
	c.requests++
	p.ask(c.requests, do, fields)
	c.settle()
	c.ann.sent, c.bob.sent = nil, nil
	return slices.Concat(c.signed[:], []byte{0})
}

// send has ann write a message. Every second one is in a thread, and every third mentions bob.
func (c *busyChannel) send() {
	fields, bob := map[string]any{"channel": c.channel, "text": fmt.Sprint("message ", c.requests)}, c.bob.node.keys.Identity()
	if c.requests%2 == 0 {
		fields["thread"] = c.threads[c.requests/2%4]
	}
	if c.requests%3 == 0 {
		fields["mentions"] = [][]byte{bob[:]}
	}
	c.do(c.ann, "send_message", fields)
}

// watchedViews lists the views whose cost must not depend on the length of a channel.
func watchedViews() []string {
	return []string{"view_chat", "view_channel", "view_inbox", "view_chat_participant", "view_chat_project"}
}

// watch replaces bob's subscriptions with one to the last 50 messages of a view.
func (c *busyChannel) watch(view string) {
	fields := map[string]any{"subscribe": true}
	if view != "view_inbox" {
		fields["last"] = 50
	}
	switch ann := keyOf("ann"); view {
	case "view_chat", "view_channel":
		fields["channel"] = c.channel
	case "view_chat_participant":
		fields["who"] = ann[:]
	case "view_chat_project":
		fields["name"] = "launch"
	}
	c.bob.node.subscriptions, c.bob.node.listeners, c.bob.node.instances = nil, nil, nil
	c.do(c.bob, view, fields)
}

// cost returns by how much a meter advances in bob's node for one message: from its packet to the new view, with the disk
// and all timers of the next 50 ms. The shared store has verified the signature, which would add a constant.
func (c *busyChannel) cost(meter func() float64) (total float64) {
	c.bob.around = func(run func()) {
		before := meter()
		run()
		total += meter() - before
	}
	shown := c.shown
	c.send()
	c.tick(50 * time.Millisecond)
	if c.bob.around = nil; c.shown != shown+1 {
		c.t.Fatalf("bob was shown %d views for one message", c.shown-shown)
	}
	return total
}

func median(samples []float64) float64 { return slices.Sorted(slices.Values(samples))[len(samples)/2] }

// TestMessageCostIsConstant compares allocated bytes, which any copy of a channel's list would raise. It takes the median,
// because slices and maps grow in bursts.
func TestMessageCostIsConstant(t *testing.T) {
	var stats runtime.MemStats
	allocated := func() float64 {
		runtime.ReadMemStats(&stats)
		return float64(stats.TotalAlloc)
	}
	channels := []*busyChannel{newBusyChannel(t, 200), newBusyChannel(t, 3000)}
	for _, view := range watchedViews() {
		var costs [2][]float64
		for i, c := range channels {
			c.watch(view)
			for range 12 {
				costs[i] = append(costs[i], c.cost(allocated))
			}
		}
		if short, long := median(costs[0]), median(costs[1]); long > 1.15*short {
			t.Errorf("%s: a message allocates %.0f bytes in a channel of 3,000, and %.0f in one of 200", view, long, short)
		}
	}
}

// BenchmarkWatchedChannel reports the time of one new message in a watched channel of 1,000 and of 100,000, in alternation.
// Run it with -benchtime 300x, since each iteration lengthens both.
func BenchmarkWatchedChannel(b *testing.B) {
	long, start := newBusyChannel(b, 100_000), time.Now()
	micros := func() float64 { return float64(time.Since(start)) / float64(time.Microsecond) }
	for _, view := range watchedViews() {
		b.Run(view, func(b *testing.B) {
			channels := []*busyChannel{newBusyChannel(b, 1000), long}
			long.t = b
			for _, c := range channels {
				c.watch(view)
			}
			runtime.GC()
			var costs [2][]float64
			var sums [2]float64
			for b.Loop() {
				for i, c := range channels {
					cost := c.cost(micros)
					costs[i], sums[i] = append(costs[i], cost), sums[i]+cost
				}
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(median(costs[0]), "µs/1k")
			b.ReportMetric(median(costs[1]), "µs/100k")
			b.ReportMetric(median(costs[1])/median(costs[0]), "median-ratio")
			b.ReportMetric(sums[1]/sums[0], "mean-ratio")
		})
	}
}
