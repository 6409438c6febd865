package node

import (
	"strings"
	"testing"
	"time"

	"github.com/fxamacker/cbor/v2"
)

// TestMessageAmongItsNeighbours watches a message while others arrive, and until it is deleted.
func TestMessageAmongItsNeighbours(t *testing.T) {
	c := newInboxStageOf(t, 5)
	thread := c.do(c.ann, "create_thread", map[string]any{"channel": c.channel, "title": "aside"})
	reply := func(text string) []byte {
		return c.do(c.ann, "send_message", map[string]any{"channel": c.channel, "thread": thread, "text": text})
	}
	reply("a")
	b := c.send("b")
	middle := reply("c")

	type page struct {
		texts          string
		earlier, later int
	}
	expect := func(when string, want page) {
		t.Helper()
		var view struct {
			Earlier, Later int
			Messages       []struct {
				Text string
				Time int64
			}
		}
		err := cbor.Unmarshal(c.shown, &view)
		if err != nil {
			t.Fatal(err)
		}
		var texts []string
		for i, m := range view.Messages {
			texts = append(texts, m.Text)
			if i > 0 && m.Time <= view.Messages[i-1].Time {
				t.Errorf("%s: message %s has the time %d, want one after %d", when, m.Text, m.Time, view.Messages[i-1].Time)
			}
		}
		got := page{strings.Join(texts, " "), view.Earlier, view.Later}
		if got != want {
			t.Errorf("%s: got %+v, want %+v", when, got, want)
		}
	}
	c.tick(3 * time.Second)
	c.do(c.laptop, "view_message", map[string]any{"message": middle, "thread": thread, "before": 1, "after": 1})
	expect("in its thread", page{texts: "a c"})
	c.do(c.laptop, "view_message", map[string]any{"message": b, "thread": thread})
	expect("in a thread that does not have it", page{})
	c.do(c.laptop, "view_message", map[string]any{"message": middle, "before": 1, "after": 1, "subscribe": true})
	expect("in its channel", page{texts: "b c", earlier: 1})

	c.send("d")
	c.send("e")
	c.tick(3 * time.Second)
	expect("after two more", page{texts: "b c d", earlier: 1, later: 1})
	c.do(c.ann, "delete_message", map[string]any{"message": middle})
	c.tick(3 * time.Second)
	expect("after its deletion", page{})
}
