# Right: workers that sleep until their links are lost drop their queued jobs, so a later task does not wait for those.
duration: 70s
network: {latency: 10ms}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: devices/device-3s.yaml}
  - {name: eve, count: 1, role: member, device: devices/device-3s.yaml}
faults:
  - {kind: sleep, groups: [bob, eve], begin: 6s, end: 60s, least: 53s}
steps:
  - {at: 1s, by: bob, do: consent, with: {on: true, max: 1}}
  - {at: 1s, by: eve, do: consent, with: {on: true, max: 1}}
  - {at: 2s, by: bob, do: set_terms}
  - {at: 2s, by: eve, do: set_terms}
  - {at: 5s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [1, 7], deadline: 45s}, reply: deadline}
  - {at: 5s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [2, 7], deadline: 45s}, reply: deadline}
  - {at: 5s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [3, 7], deadline: 45s}, reply: deadline}
  - {at: 5s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [4, 7], deadline: 45s}, reply: deadline}
  - {at: 5s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [5, 7], deadline: 45s}, reply: deadline}
  - {at: 62s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [9, 9]}}
assert: [{metric: time to settle p100, from: 61s, to: 63s, below: 7s}]
