package explain

import "testing"

const withCheckpoints = `
duration: 40s
network: {latency: 20ms}
placements: [{space: project, on: [server], beacons: 1, acks: 1}]
charters: [{space: project, retention: 10s}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups: [{name: ann, count: 1, role: owner}, {name: bob, count: 1, role: member}, {name: server, count: 1, beacon: true}]
steps:
  - {at: 1s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: send_message, with: {channel: $hall, text: hello}, as: message, reply: final}
`

func TestCheckpointsAndErasures(t *testing.T) {
	for _, c := range []struct{ name, rest, want string }{
		{"an erased message", `
  - {by: ann, do: delete_message, with: {message: $message}}
assert: [{groups: [bob], query: Message, field: text, equals: hello}]`,
			`\(ann\) schedules the erasure of text of operation \w+ \(send_message\), and is covered by checkpoint \d+, .* which host \d applied at .* has lacked 1 payload`},
		{"a write after a force", `
  - {at: 15s, by: ann, do: force_checkpoint}
  - {at: 20s, by: bob, do: send_message, with: {channel: $hall, text: later}, reply: invalidated}`,
			`\(send_message\) causally follows forced checkpoint \d+ of term 1, .* \(send_message\) is covered by checkpoint \d+`},
	} {
		t.Run(c.name, func(t *testing.T) {
			requireMatch(t, explanation(t, planOf(t, withCheckpoints+c.rest), Options{}), c.want)
		})
	}
}
