package explain

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/wire"
)

const onBeacons = `
duration: 12s
network: {latency: 20ms}
groups: [{name: ann, count: 1, role: owner}, {name: bob, count: 1, role: member}, {name: beacons, count: 3, beacon: true}]
placements: [{space: project, on: [beacons]}]
steps:
  - {at: 2s, by: ann, do: graph_create, with: {type: note}, as: note}
  - {at: 3s, by: ann, do: create_channel, with: {name: hall}}
`

const (
	quorumRead  = onBeacons + "  - {at: 6s, by: bob, do: view_quorum, with: {element: $note}}\n"
	quorumWrite = onBeacons + "  - {at: 6s, by: bob, do: graph_create, with: {type: note}, reply: durable}\n"
)

// fetchOfAFile has a chunk that is larger than any other direct frame.
var fetchOfAFile = `
duration: 12s
network: {latency: 20ms}
groups: [{name: ann, count: 1, role: owner}, {name: bob, count: 1, role: member}]
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: send_message, with: {channel: $hall, text: the contract}, as: m}
  - {by: ann, do: add_attachment, with: {message: $m, name: a.txt, media_type: text/plain, data: $0x` + strings.Repeat("ab", 4000) + `}, as: file}
  - {at: 6s, by: bob, do: fetch_attachment, with: {attachment: $file}}
`

const privateTask = `
duration: 12s
network: {latency: 20ms}
groups: [{name: ann, count: 1, role: owner}, {name: bob, count: 1, role: member, device: laptop}]
steps:
  - {at: 2s, by: bob, do: consent, with: {on: true}}
  - {at: 2500ms, by: bob, do: set_terms}
  - {at: 3s, by: ann, do: create_channel, with: {name: hall}}
  - {at: 6s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [1, 2, 3], quorum: 1}}
`

// TestUnservedRequests keeps a request from being served in different ways. The cause must name that way and no other.
func TestUnservedRequests(t *testing.T) {
	drops := func(class uint8, with string, least int) givesUp {
		return givesUp{drops: func(b []byte) bool {
			return wire.Class(b) == class && bytes.Contains(b, []byte(with)) && len(b) >= least
		}}
	}
	silentBeacons := drops(wire.ClassAnswer, "", 0)
	silentBeacons.from = 5 * time.Second
	correct := givesUp{drops: func([]byte) bool { return false }}
	for _, c := range []struct {
		name, plan, checker string
		mutant              givesUp
		cause, not          string
	}{
		{"silent holder", fetchOfAFile, "convergence/file-fetch-served", drops(wire.ClassDirect, "content", 4000),
			`^the request fetch_attachment at host \d fails after \S+ s: for \S+ s, host \d has received the request for chunk 1 and sends no answer$`, "fault"},
		{"silent beacons", quorumRead, "availability", silentBeacons,
			`^the request view_quorum at host \d fails .*: for \S+ s, host \d has received the quorum read and sends no answer; no answer arrives from hosts \d and \d either$`, "fault"},
		{"silent worker", privateTask, "steps", drops(wire.ClassTask, "result", 0),
			`^the request run_task at host \d has not ended .* host \d has received the assignment of the task and sends no answer$`, "fault"},
		{"partition", quorumWrite + "faults: [{kind: partition, groups: [bob], begin: 5900ms, lasting: true}]", "steps", correct,
			`for \S+ s, the quorum write does not reach host \d, held up by the fault partition; no answer`, "sends no answer"},
		{"beacons down", quorumWrite + "faults: [{kind: power-loss, groups: [beacons], begin: 4s, end: 5100ms, lasting: true}]", "steps", correct,
			`held up by host \d being down; no answer`, "sends no answer"},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := reportOf(t, planOf(t, c.plan), Options{Checker: c.checker, Set: c.mutant.settings()})
			requireMatch(t, r.Cause, c.cause)
			if strings.Contains(r.Cause, c.not) || strings.Contains(r.Text(), "create_channel") {
				t.Errorf("the cause has %q, or the story has another request", c.not)
			}
		})
	}
}
