about: Users work in all seven applications beside old hosts. The space has charter version 1 and no beacons.
# A host of the first release and one of node release 3 give the space charter version 1. They must pass on what they cannot read, and the
# second must read it once a crash has upgraded it. The applications share one space, so that each meets the elements, links and activity of
# the others. The workloads make no claims, since the rare cases of each application need the dense work of its own day. A Byzantine member
# attacks the rules of the applications.
# It covers VER-4, APP, NODE-3.
nodes: 24
sample: 10s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, kernel: newest, role: member}
  - {name: remote, count: 3, kernel: newest, role: member, device: laptop}
  - {name: temps, count: 2, kernel: newest, role: member}
  - {name: guests, count: 1, kernel: newest, role: guest}
  - {name: old, count: 1, build: v0.1, role: member}
  - {name: former, count: 1, kernel: 3, then: newest, role: member}
  - {name: chat-breaker, count: 1, kernel: newest, role: member, liar: {kind: rule-breaker, app: chat}}
  - {name: hub-breaker, count: 1, kernel: newest, role: member, liar: {kind: rule-breaker, app: hub}}
  - {name: editor-breaker, count: 1, kernel: newest, role: member, liar: {kind: rule-breaker, app: editor}}
  - {name: messenger-breaker, count: 1, kernel: newest, role: member, liar: {kind: rule-breaker, app: messenger}}
  - {name: goals-breaker, count: 1, kernel: newest, role: member, liar: {kind: rule-breaker, app: goals}}
  - {name: learn-breaker, count: 1, kernel: newest, role: member, liar: {kind: rule-breaker, app: learn}}
  - {name: subscription-breaker, count: 1, kernel: newest, role: member, liar: {kind: rule-breaker, app: subscription}}
work:
  - {kind: apps, groups: [owners, people, remote, temps, guests], operations: 240, users: 12, agents: true, canaries: true, tokens: true}
  - kind: apps
    groups: [chat-breaker, hub-breaker, editor-breaker, messenger-breaker, goals-breaker, learn-breaker, subscription-breaker]
    operations: 21
  - {kind: chat, groups: [owners, old, former], operations: 16, channels: 2}
  - {kind: roles, of: [temps], changes: 3, revoke: 1.0, return: 0.5}
faults:
  - {kind: partition, groups: [remote, temps], begin: 8s, end: 14s}
  - {kind: tab-crash, groups: [people, former], begin: 6s, end: 18s, restart: {least: 200ms, most: 2s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
