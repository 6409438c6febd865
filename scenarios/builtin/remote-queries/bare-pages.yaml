# It covers REP-4, SEC-2.
about: One replica of each space serves its operations without their bodies. Queries across spaces must use another replica.
nodes: 60
duration: 20s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
spaces: [maps, minutes, recipes, lobby]
groups:
  - {name: writers, count: 9, spaces: [maps, minutes, recipes], role: owner}
  - {name: withholders, count: 3, spaces: [maps, minutes, recipes], liar: {kind: withholder, bodies: true}}
  - {name: people, spaces: [lobby], role: owner}
work:
  - {kind: graph, groups: [writers], operations: 120}
  - {kind: across, operations: 200}
node: {shelf: 65536}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
