# It covers TASK-5, SEC-1.
about: Agents summarize threads in a sealed space. The plaintext must stay on the user's device, and the summary must be encrypted.
nodes: 12
duration: 20s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member, device: laptop}
work:
  - {kind: agents, groups: [people], operations: 4, canaries: true}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
charters:
  - {space: project, sealed: shared}
