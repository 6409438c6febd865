package explain

import "testing"

func TestAFailedBoundFollowsTheSlowestWork(t *testing.T) {
	p := planOf(t, `
duration: 12s
network: {latency: 20ms}
groups: [{name: ann, count: 1, role: owner}, {name: bob, count: 1, role: member}, {name: cat, count: 3, role: member, device: laptop}]
work:
  - {kind: tasks, requesters: [ann], workers: [cat], tasks: 1, kernels: [prefixsum.u32]}
steps:
  - {at: 3s, by: ann, do: create_channel, with: {name: quick}}
  - {at: 5s, by: ann, do: create_channel, with: {name: missed}}
  - {at: 10s, by: bob, do: create_channel, with: {name: frozen}}
  - {at: 4s, by: bob, do: crash}
  - {at: 7s, by: bob, do: restart}
faults: [{kind: frozen-tab, groups: [bob], begin: 9s, end: 11s, least: 2s, most: 2s}]
assert:
  - {name: delivery, metric: delivery p95, from: 5s, to: 5100ms, below: 1s}
  - {name: durable, metric: time to durable p100, below: 500ms}
  - {name: task, metric: time to settle p100, below: 1ms}`)
	for name, patterns := range map[string][]string{
		"delivery": {
			`create_channel .name: "missed"`, `7\.000000s host \d \(bob\) restarts`, `7\.\d+s host \d \(bob\) receives operation`,
			`slowest delivery, operation \w+ \(create_channel\) at host \d \(bob\): 2\.\d+ s`,
		},
		"durable": {
			`fault frozen-tab`, `10\.000000s host \d \(bob\) is sent the request`, `is asked for a receipt`,
			`longest part is the 1 s from 10\.000000s to 11\.0`,
		},
		"task": {`submits task \w+`, `assigns task \w+ to host \d`, `settles task`, `slowest time to settle, task`},
	} {
		text := explanation(t, p, Options{Checker: "assertions/" + name})
		for _, pattern := range patterns {
			requireMatch(t, text, pattern)
		}
	}
}

func TestABoundOnWrongResultsShowsWhereAnOutputDiffers(t *testing.T) {
	p := planOf(t, `
duration: 8s
groups: [{name: ann, count: 1, role: owner}, {name: bad, count: 2, role: member, device: laptop, liar: {kind: cheater}}]
work: [{kind: tasks, requesters: [ann], workers: [bad], tasks: 1, quorum: 1, kernels: [prefixsum.u32]}]
assert: [{metric: wrong results accepted, equals: 0}]`)
	text := explanation(t, p, Options{Checker: "assertions"})
	requireMatch(t, text, `accepts the result of Byzantine host \d`)
	requireMatch(t, text, `output host \d accepted a wrong output of prefixsum.u32 .* in \d+ of \d+ numbers: \[\d+\] is \d+, not \d+`)
}

func TestABoundOnWrongResultsAlsoExplainsAPublicTask(t *testing.T) {
	p := planOf(t, `
duration: 8s
groups: [{name: ann, count: 1, role: owner}, {name: bad, count: 2, role: member, device: laptop, liar: {kind: colluder}}]
work: [{kind: compute, givers: [ann], lenders: [bad], tasks: 1, kernels: [prefixsum.u32]}]
assert: [{metric: wrong acceptances, equals: 0}]`)
	requireMatch(t, explanation(t, p, Options{Checker: "assertions"}), `output .*had a wrong output of kernel prefixsum.u32`)
}
