# This scenario has peers alter what they forward and sign in the names of others.
# It covers SEC-2, I12.
about: Byzantine peers forward altered operations and forge signatures. Nodes must reject the forgeries and still accept the originals.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: liars, share: 0.2, device: laptop, liar: {kind: forger}}
  - {name: writer, count: 1, role: member, device: laptop, liar: {kind: forger, every: 16}}
work:
  - {kind: chat, authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
  - {kind: graph, groups: [writer], operations: 10, until: 5s} # so that other nodes know its certificate
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
