package node

import (
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// shownTo returns the requests that the last step has shown a view.
func (d desk) shownTo() (requests []uint64) {
	for _, e := range d.out.List {
		if r, ok := e.(*step.Reply); ok && r.Status == step.Shown {
			requests = append(requests, r.Request)
		}
	}
	return requests
}

// A client that ends its subscriptions may begin any number. One that it has ended gets no more replies, while its twin does.
func TestEndSubscription(t *testing.T) {
	for _, view := range []string{"view_chat", "view_channel"} {
		t.Run(view, func(t *testing.T) {
			d := desk{newStage(t, "olga:owner").add("desk", wire.V6)}
			d.boot()
			channel := d.do("olga", "create_channel", deskFields{"name": "hall"})
			subscribing := deskFields{"channel": channel[:], "subscribe": true}
			const kept = 100
			d.ask(kept, view, subscribing)
			for id := uint64(kept + 1); id < kept+2*maxSubscriptions; id++ {
				d.ask(id, view, subscribing)
				if !slices.Contains(d.shownTo(), id) {
					t.Fatalf("subscription %d was not shown", id)
				}
				for range 2 {
					d.ask(3, "end_subscription", deskFields{"request": id})
					if got := d.shownTo(); !slices.Equal(got, []uint64{3}) {
						t.Fatalf("ending subscription %d answered the requests %v, want 3 alone", id, got)
					}
				}
			}
			if watching := len(d.node.onEnd); watching != 1 {
				t.Errorf("the node keeps %d subscriptions, want 1", watching)
			}
			d.ask(2, "send_message", deskFields{"channel": channel[:], "text": "hello"})
			d.g.settle()
			d.ask(4, "refresh_views", nil)
			if got := d.shownTo(); !slices.Equal(got, []uint64{kept, 4}) {
				t.Errorf("a new message was shown to the requests %v, want %d and then 4", got, kept)
			}
		})
	}
}
