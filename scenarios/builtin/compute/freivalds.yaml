# This scenario has two cliques, which together are half of the workers. Every requester has to find each member out for itself.
# The tasks of the second workload name their right factors by hash.
#
# The tasks have a deadline, since the default would come after the end of the run, where no checker could tell a stuck task from a slow
# one.
# It covers TASK-3, SEC-3, I23, I25.
about: >-
  Half of the workers collude on matrix products. Some alter a single element, and some use the wrong operand. Freivalds' test must accept no
  wrong result, and convict only those workers.
nodes: 20
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: requesters, count: 4, role: member}
  - {name: workers, count: 6, role: member, device: laptop}
  - {name: flippers, count: 3, role: member, device: laptop, liar: {kind: cheater, clique: true, numbers: element}}
  - {name: swappers, count: 3, role: member, device: laptop, liar: {kind: cheater, clique: true, numbers: operand}}
work:
  - {kind: tasks, workers: [workers, flippers, swappers], requesters: [requesters], tasks: 80, verify: [freivalds], shape: 8x48x64, deadline: 1m}
  - {kind: tasks, requesters: [requesters], tasks: 60, verify: [freivalds], shape: 4x16x1100, operands: 2, deadline: 1m}
faults:
  - {kind: tab-crash, groups: [requesters], begin: 10s, end: 22s, times: 2, restart: {least: 200ms, most: 500ms}}
assert:
  - {metric: wrong results returned, above: 0}
  - {metric: wrong results accepted, equals: 0}
