# This scenario first selects only as many workers as must agree, and some of them are Byzantine. Two clients submit all tasks, so each
# waits for several at once.
# It covers TASK-2, I23.
about: A quorum needs every worker drawn, and some workers return wrong results. The requester must then ask more workers.
nodes: 24
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: lenders, share: 0.4, role: member, device: laptop}
  - {name: liars, share: 0.2, role: member, device: laptop, liar: {kind: lying-worker}}
work:
  - {kind: compute, lenders: [lenders, liars], givers: [owners], tasks: 60, quorum: 2, workers: 2, withdraw: 0.5}
