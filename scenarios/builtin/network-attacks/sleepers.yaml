# It covers SEC-2, I12.
about: 30% of the peers behave well in GossipSub, then withhold and forge at once. A good peer score must never replace a signature check.
nodes: 60
duration: 20s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: liars, share: 0.3, role: member, device: laptop, liar: {kind: sleeper}}
work:
  - {kind: chat, authors: 20, operations: 60, channels: 2}
  - {kind: graph, groups: [people], authors: 20, operations: 40}
node: {strategy: gossipsub}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
