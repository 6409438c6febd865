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

// TestUnservedRequests keeps a request from being served in different ways. A peer that is silent for no stated reason is no cause.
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
		cause, waits        string
	}{
		{"silent holder", fetchOfAFile, "convergence/file-fetch-served", drops(wire.ClassDirect, "content", 4000), `^$`,
			`the timer module:content-transfer .* waits for a chunk from host \d \[chunk since \S+, node/internal/content/chunk_requests.go\]; host \d states no wait`},
		{"silent beacons", quorumRead, "availability", silentBeacons, `^$`, `\[beacon-answer, \S+; host \d, \d or \d states no wait`},
		{"one of them is down", quorumRead + "faults: [{kind: power-loss, hosts: 2, begin: 4s, end: 5100ms, lasting: true}]",
			"availability", silentBeacons, `^$`, `host \d or \d states no wait .* held up by host \d being down`},
		{"silent worker", privateTask, "steps", drops(wire.ClassTask, "result", 0), `^$`, `its message assign \[worker-answer, \S+; host \d states no wait`},
		{"no worker", strings.Replace(privateTask, "on: true", "on: false", 1), "steps", correct,
			`^the request run_task is held up for about \S+ s: host \d knows no further worker that is willing and entitled$`, `\[no-worker, `},
		{"lost devices", strings.Replace(privateTask, "quorum: 1", "quorum: 1, deadline: 5s", 1) + "faults: [{kind: gpu-loss, groups: [bob], begin: 5s}]", "steps", correct,
			`by the fault gpu-loss on host \d: host \d backs off from host \d, whose job has failed$`, `\[job-failed, `},
		{"partition", quorumWrite + "faults: [{kind: partition, groups: [bob], begin: 5900ms, lasting: true}]", "steps", correct,
			`by the fault partition: host \d dials host \d, \d or \d$`, `\[beacon-answer since 6\.0`},
		{"beacons down", quorumWrite + "faults: [{kind: power-loss, groups: [beacons], begin: 4s, end: 5100ms, lasting: true}]", "steps", correct,
			`by host \d, \d or \d being down: `, `\[redial, `},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := reportOf(t, planOf(t, c.plan), Options{Checker: c.checker, Set: c.mutant.settings()})
			requireMatch(t, r.Cause, c.cause)
			requireMatch(t, r.Text(), c.waits)
			if strings.Contains(r.Text(), "create_channel") {
				t.Error("the story has another request")
			}
		})
	}
}
