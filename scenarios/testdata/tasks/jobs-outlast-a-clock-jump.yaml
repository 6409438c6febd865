# Right: workers whose clocks are set forward by an hour still run their queued jobs.
duration: 70s
network: {latency: 10ms}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: devices/device-3s.yaml}
  - {name: eve, count: 1, role: member, device: devices/device-3s.yaml}
faults:
  - {kind: clock-jump, groups: [bob, eve], begin: 6s, end: 7s, least: 1h, most: 1h}
steps:
  - {at: 1s, by: bob, do: consent, with: {on: true, max: 1}}
  - {at: 1s, by: eve, do: consent, with: {on: true, max: 1}}
  - {at: 2s, by: bob, do: set_terms}
  - {at: 2s, by: eve, do: set_terms}
  - {at: 5s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [1, 7], lease: 30s}}
  - {at: 5s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [2, 7], lease: 30s}}
  - {at: 5s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [3, 7], lease: 30s}}
  - {at: 5s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [4, 7], lease: 30s}}
  - {at: 5s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [5, 7], lease: 30s}}
assert: [{metric: time to settle p100, below: 18s}]
