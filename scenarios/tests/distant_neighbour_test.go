package tests_test

import (
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

const fileToADistantNeighbour = `
duration: 120s
network: {latency: 1600ms, congestion: true, granularity: packets, up: 100 Mbit/s, down: 100 Mbit/s}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
node: {receipts: 1}
steps:
  - {at: 15s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 35s, by: bob, do: send_message, with: {channel: $hall, text: photo}, as: message}
  - {at: 40s, by: bob, do: add_attachment, with: {message: $message, name: a.jpg, media_type: image/jpeg, data: {path: FOLDER/400kB.bin}}, reply: durable}
`

// TestFileDropsNoDistantNeighbour sends a file over a round trip of 3.2 s. Heartbeats and probes that waited behind its chunks would
// make the two hosts drop each other.
func TestFileDropsNoDistantNeighbour(t *testing.T) {
	story := strings.Replace(fileToADistantNeighbour, "FOLDER", randomFiles(t), 1)
	verdict, _ := passStory(t, story, scenarios.Settings{}).Record.Verdict("overlay")
	if want := "2 changes of active views"; !strings.HasPrefix(verdict.Why, want) {
		t.Errorf("each host must gain its neighbour and keep it (want %q, got %q)", want, verdict.Why)
	}
}
