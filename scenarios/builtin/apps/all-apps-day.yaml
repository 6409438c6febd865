about: Users work in all seven applications on one graph. They ingest files, link elements and run agents.
# The group "outpost" is cut off with the remote users, whose work therefore arrives after the other two beacons have certified checkpoints
# without it. Only the texts whose authors ask for the reply final are cases of kept/final-text-shown. The applications share one space, so
# that each meets the elements, links and activity of the others. The workloads make no claims, since the rare cases of each application
# need the dense work of its own day. A Byzantine member attacks the rules of the applications.
# It covers APP, NODE-3.
nodes: 24
sample: 10s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, kernel: newest, role: member}
  - {name: remote, count: 3, kernel: newest, role: member, device: laptop}
  - {name: temps, share: 0.0625, kernel: newest, role: member} # two hosts, but one in a smaller run, which needs the room for a beacon
  - {name: guests, count: 1, kernel: newest, role: guest}
  - {name: chat-breaker, count: 1, kernel: newest, role: member, liar: {kind: rule-breaker, app: chat}}
  - {name: hub-breaker, count: 1, kernel: newest, role: member, liar: {kind: rule-breaker, app: hub}}
  - {name: editor-breaker, count: 1, kernel: newest, role: member, liar: {kind: rule-breaker, app: editor}}
  - {name: messenger-breaker, count: 1, kernel: newest, role: member, liar: {kind: rule-breaker, app: messenger}}
  - {name: goals-breaker, count: 1, kernel: newest, role: member, liar: {kind: rule-breaker, app: goals}}
  - {name: learn-breaker, count: 1, kernel: newest, role: member, liar: {kind: rule-breaker, app: learn}}
  - {name: subscription-breaker, count: 1, kernel: newest, role: member, liar: {kind: rule-breaker, app: subscription}}
  - {name: beacons, count: 2, kernel: newest, all: true, beacon: true}
  - {name: outpost, count: 1, kernel: newest, all: true, beacon: true}
work:
  - kind: apps
    groups: [owners, people, remote, temps, guests]
    operations: 240
    users: 12
    agents: true
    canaries: true
    tokens: true
    final: 0.75
  - kind: apps
    groups: [chat-breaker, hub-breaker, editor-breaker, messenger-breaker, goals-breaker, learn-breaker, subscription-breaker]
    operations: 21
  - {kind: chat, groups: [owners], operations: 16, channels: 2}
  - {kind: roles, of: [temps], changes: 3, revoke: 1.0, return: 0.5}
faults:
  - {kind: partition, groups: [remote, temps, outpost], begin: 8s, end: 14s}
  - {kind: tab-crash, groups: [people], begin: 6s, end: 18s, restart: {least: 200ms, most: 2s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
  - {checker: linearizability, why: the users make no quorum read}
placements:
  - {space: project, on: [beacons, outpost]}
