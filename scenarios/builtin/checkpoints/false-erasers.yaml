about: Byzantine peers forward operations as if their text were erased. Every honest host must get the text.
# The retention ends within the run.
nodes: 12
duration: 20s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: first, count: 1, kernel: newest, all: true, site: EU, beacon: true}
  - {name: second, count: 1, kernel: newest, all: true, site: NA, beacon: true}
  - {name: third, count: 1, kernel: newest, all: true, site: AP, beacon: true}
  - {name: liars, count: 3, all: true, role: member, liar: {kind: withholder, payloads: true}}
work:
  - {kind: apps, apps: [chat, editor], operations: 40, users: 4, trash: 0.2, erases: 0.2, tokens: true}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
  - {checker: linearizability, why: the scenario makes no quorum read}
tail: 3m # so that the deadlines of the checker gone pass
placements:
  - {space: project, on: [first, second, third]}
charters:
  - {space: project, retention: 15s}
