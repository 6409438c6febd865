package tests_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// Ann is rolled back during an upload, and Bob during a download.
const transfersAcrossARollback = `
duration: 70s
network: {latency: 20ms, congestion: true, up: 50 Mbit/s, down: 50 Mbit/s}
placements: [{space: project, on: [servers], beacons: 1}]
waive: [{checker: linearizability, why: nobody makes a quorum read}]
groups:
  - {name: ann, count: 1, role: owner, up: 256 kbit/s, later: [v0.6]}
  - {name: bob, count: 1, role: member, down: 256 kbit/s, later: [6, v0.6, 6]}
  - {name: servers, count: 1, beacon: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: album}, as: album}
  - {at: 3s, by: ann, do: send_message, with: {channel: $album, text: holiday}, as: message}
  - {at: 4s, by: ann, do: add_attachment, with: {message: $message, name: a.jpg, media_type: image/jpeg, data: {path: FILE}}, as: photo, reply: accepted}
  - {at: 12s, by: ann, do: crash}
  - {at: 13s, by: ann, do: restart}
  - {at: 30s, by: ann, do: view_storage, as: author}
  - {at: 31s, by: bob, do: fetch_attachment, with: {attachment: $photo}, reply: any}
  - {at: 39s, by: bob, do: crash}
  - {at: 40s, by: bob, do: restart}
  - {at: 42s, by: bob, do: view_storage, as: before}
  - {at: 43s, by: bob, do: crash}
  - {at: 44s, by: bob, do: restart}
  - {at: 47s, by: bob, do: crash}
  - {at: 48s, by: bob, do: restart}
  - {at: 50s, by: bob, do: view_storage, as: after}
  - {by: bob, do: fetch_attachment, with: {attachment: $photo}}
assert:
  - {step: author, field: content.own, equals: 400000}
  - {step: author, field: content.undurable, equals: 0}
  - {step: before, field: content.cached, above: 100000}
  - {step: after, field: content.cached, equals: 0}
`

// TestTransfersAcrossARollback checks that v0.6 finishes an upload of this build, and deletes its partial downloads, which it would
// miss when their files are deleted.
func TestTransfersAcrossARollback(t *testing.T) {
	slow.Skip(t)
	file := filepath.Join(t.TempDir(), "photo.jpg")
	if err := os.WriteFile(file, make([]byte, 400_000), 0o600); err != nil {
		t.Fatal(err)
	}
	passStory(t, strings.Replace(transfersAcrossARollback, "FILE", file, 1), scenarios.Settings{})
}
