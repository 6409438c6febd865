package tests_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// diskWatcher measures the disks of a run, and searches them for a text.
type diskWatcher struct {
	text    string
	last    map[sim.HostID]int // bytes of keys and values
	keeping []string           // the records that have the text at the end
	sentAt  time.Duration      // the last time that a packet had it
}

func (*diskWatcher) Name() string     { return "disks" }
func (*diskWatcher) Wants() sim.Kinds { return sim.OnPacket }

func (w *diskWatcher) Observe(e *sim.Event) {
	if bytes.Contains(e.Input.(*step.Packet).Bytes, []byte(w.text)) {
		w.sentAt = e.Key.At
	}
}

func (*diskWatcher) Sample(time.Duration, sim.View) {}

func (w *diskWatcher) Verdict(end sim.End) sim.Verdict {
	v := end.View
	for h := sim.HostID(1); int(h) <= v.Hosts(); h++ {
		for _, r := range v.Disk(h) {
			w.last[h] += len(r.Key) + len(r.Value)
			if bytes.Contains(r.Value, []byte(w.text)) {
				w.keeping = append(w.keeping, fmt.Sprintf("%s of host %d", r.Key, h))
			}
		}
	}
	return sim.Verdict{}
}

func watchDisks(t *testing.T, story, text string) *diskWatcher {
	t.Helper()
	w := &diskWatcher{text: text, last: map[sim.HostID]int{}}
	passStory(t, story, scenarios.Settings{Seed: 1, Observe: w})
	if len(w.keeping) > 0 {
		t.Errorf("%q is still in %v", text, w.keeping)
	}
	return w
}

// erasesThePassword checks that no disk keeps a password. The checker gone searches what is encrypted.
func erasesThePassword(t *testing.T, file string) {
	story, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	w := watchDisks(t, string(story), "hunter2")
	if w.sentAt > time.Minute {
		t.Errorf("the password was sent at %v", w.sentAt)
	}
}

// TestErasureFreesDisks: once nine in ten messages of 2 kB are deleted and erased, each disk has at most 40 % of its former bytes.
func TestErasureFreesDisks(t *testing.T) {
	const messages = 50 // a scenario has at most 128 kB
	story := `duration: 60s
spaces: [club]
placements: [{space: club, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: club, retention: 20s}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: c}
`
	random := rand.New(rand.NewPCG(1, 2))
	var deletions strings.Builder
	for i := range messages {
		text := "keptword"
		if i%10 != 0 {
			text = "hunter2x"
			fmt.Fprintf(&deletions, "  - {at: %dms, by: ann, do: delete_message, with: {message: $m%d}}\n", 11000+20*i, i)
		}
		for len(text) < 2000 {
			text += fmt.Sprintf(" word%03d", random.IntN(1000))
		}
		story += fmt.Sprintf("  - {at: %dms, by: ann, do: send_message, with: {channel: $c, text: %s}, as: m%d}\n", 3000+40*i, text, i)
	}
	story += "  - {at: 10s, by: ann, do: view_storage}\n"
	former := watchDisks(t, strings.Replace(story, "60s", "12s", 1), "nothing is deleted").last
	erased := watchDisks(t, story+deletions.String(), "hunter2").last
	for h := sim.HostID(1); int(h) <= len(former); h++ {
		share := float64(erased[h]) / float64(former[h])
		t.Logf("host %d: %d of %d bytes, %.1f %%", h, erased[h], former[h], 100*share)
		if share > 0.4 {
			t.Errorf("host %d keeps over 40 %%", h)
		}
	}
}
