//go:build libp2p

package gossipsub

import (
	"encoding/json"
	"flag"
	"math"
	"os"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

var (
	workloadFile = flag.String("workload", "", "replay the workload in this JSON file")
	resultFile   = flag.String("result", "", "write the result as JSON to this file")
	matched      = flag.Bool("matched", false, "use the parameters of node/gossip instead of the library's defaults")
)

// TestReplay replays one workload. It is a test because only tests can have a synctest bubble.
func TestReplay(t *testing.T) {
	if *workloadFile == "" {
		t.Skip("no -workload")
	}
	text, err := os.ReadFile(*workloadFile)
	if err != nil {
		t.Fatal(err)
	}
	var w Workload
	if err := json.Unmarshal(text, &w); err != nil {
		t.Fatal(err)
	}
	if text, err = json.Marshal(replayInBubble(t, &w, *matched)); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(*resultFile, text, 0o644); err != nil {
		t.Fatal(err)
	}
}

func replayInBubble(t *testing.T, w *Workload, matched bool) (r Result) {
	synctest.Test(t, func(t *testing.T) {
		var err error
		if r, err = Replay(w, matched); err != nil {
			t.Fatal(err)
		}
	})
	return r
}

// TestTriangle checks the measurements where they can be predicted: on a triangle, and after it loses its slowest side.
func TestTriangle(t *testing.T) {
	const ms, end = time.Millisecond, 12 * time.Second
	w := Workload{
		Hosts:     make([]Host, 3),
		Links:     []Link{{0, 1, 20 * ms, 0, end}, {1, 2, 30 * ms, 0, end}, {2, 0, 40 * ms, 0, 7 * time.Second}},
		Messages:  []Message{{0, 5 * time.Second, 300}, {0, 10 * time.Second, 600}},
		Heartbeat: time.Second, End: end,
	}
	for _, matched := range []bool{false, true} {
		r := replayInBubble(t, &w, matched)
		if want := []int{4, 2}; !slices.Equal(r.Copies, want) {
			t.Errorf("matched=%t: copies (want %v, got %v)", matched, want, r.Copies)
		}
		if want := []int{300, 600}; !slices.Equal(r.Bytes, want) {
			t.Errorf("matched=%t: signed sizes (want %v, got %v)", matched, want, r.Bytes)
		}
		for i, want := range [][]float64{{0.02, 0.04}, {0.02, 0.05}} {
			if !slices.EqualFunc(r.Delays[i], want, func(a, b float64) bool { return math.Abs(a-b) < 1e-4 }) {
				t.Errorf("matched=%t: delays of message %d (want %v, got %v)", matched, i, want, r.Delays[i])
			}
		}
	}
}

// TestSlowLinks checks that a link is replayed up to maxLatency, and left out beyond it.
func TestSlowLinks(t *testing.T) {
	const end = time.Minute
	w := Workload{
		Hosts:     make([]Host, 3),
		Links:     []Link{{0, 1, maxLatency, 0, end}, {0, 2, 3 * time.Second, 0, end}},
		Messages:  []Message{{0, 50 * time.Second, 300}},
		Heartbeat: time.Second, End: end,
	}
	if r := replayInBubble(t, &w, true); len(r.Delays[0]) != 1 {
		t.Errorf("deliveries (want 1, got %d)", len(r.Delays[0]))
	}
}
