# Ten of thirteen workers are gone. Only the first tasks wait to find that out.
duration: 120s
network: {latency: 20ms, congestion: true, up: 50 Mbit/s, down: 50 Mbit/s}
groups:
  - {name: ann, count: 1, role: owner, device: laptop}
  - {name: present, count: 3, role: member, device: laptop}
  - {name: absent, count: 10, role: member, device: laptop}
work: [{kind: tasks, requesters: [ann], workers: [present, absent], tasks: 16, kernels: [histogram.u32]}]
steps: [{at: 4s, by: absent, do: crash}]
assert: [{metric: time to settle p50, below: 1s}]
