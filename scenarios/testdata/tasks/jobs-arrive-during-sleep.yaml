# Right: the leases of jobs that reach sleeping workers do not begin when those wake up, so a later task does not wait for them.
duration: 70s
network: {latency: 10ms}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: devices/device-3s.yaml}
  - {name: eve, count: 1, role: member, device: devices/device-3s.yaml}
faults:
  - {kind: sleep, groups: [bob, eve], begin: 4s, end: 60s, least: 55s}
steps:
  - {at: 1s, by: bob, do: consent, with: {on: true, max: 1}}
  - {at: 1s, by: eve, do: consent, with: {on: true, max: 1}}
  - {at: 2s, by: bob, do: set_terms}
  - {at: 2s, by: eve, do: set_terms}
  - {at: 6s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [1, 7], deadline: 45s, lease: 40s}, reply: deadline}
  - {at: 6s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [2, 7], deadline: 45s, lease: 40s}, reply: deadline}
  - {at: 6s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [3, 7], deadline: 45s, lease: 40s}, reply: deadline}
  - {at: 6s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [4, 7], deadline: 45s, lease: 40s}, reply: deadline}
  - {at: 6s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [5, 7], deadline: 45s, lease: 40s}, reply: deadline}
  - {at: 62s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [9, 9]}}
assert: [{metric: time to settle p100, from: 61s, to: 63s, below: 7s}]
