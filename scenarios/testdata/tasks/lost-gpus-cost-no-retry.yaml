# Right: every task gets a result, although the workers without a working GPU outnumber its retries.
duration: 30s
network: {latency: 20ms}
groups:
  - {name: requester, count: 1, role: owner}
  - {name: broken, count: 12, role: member, device: laptop}
  - {name: healthy, count: 2, role: member, device: desktop}
faults: [{kind: gpu-loss, groups: [broken], begin: 4s}]
work: [{kind: tasks, requesters: [requester], workers: [broken, healthy], tasks: 8}]
assert: [{metric: private tasks settled, equals: 8}]
