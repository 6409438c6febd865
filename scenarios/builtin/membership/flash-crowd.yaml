# It covers NET-1, VM-6, I9, I16.
about: Within a minute the network grows to twenty times its size. The newcomers know only the few original nodes, which keep writing.
nodes: 200
duration: 1m30s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, share: 0.05, role: owner}
  - {name: crowd}
work:
  - {kind: chat, authors: 40, operations: 120}
faults:
  - {kind: late-tab, groups: [crowd], begin: 20s, end: 1m20s}
node: {contacts: owners}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
