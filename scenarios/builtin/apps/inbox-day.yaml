# The group "outpost" is cut off with the remote users, whose work therefore arrives after the other two beacons have certified checkpoints
# without it. Only the texts whose authors ask for the reply final are cases of kept/final-text-shown. A Byzantine member attacks the rules
# of the applications.
# It covers APP-CHAT, APP, NODE-3.
about: Users read, answer and attach files in chat. Unread counts must be exact, also for messages that a partition delays.
nodes: 16
duration: 20s
sample: 4s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, kernel: newest, role: member}
  - {name: remote, count: 3, kernel: newest, role: member, device: laptop}
  - {name: temps, share: 0.09375, kernel: newest, role: member} # two hosts, but one in a smaller run, which needs the room for a beacon
  - {name: guests, count: 1, kernel: newest, role: guest}
  - {name: liars, count: 1, all: true, role: member, liar: {kind: rule-breaker, app: chat}}
  - {name: beacons, count: 2, kernel: newest, all: true, beacon: true}
  - {name: outpost, count: 1, kernel: newest, all: true, beacon: true}
# The hosts with a device get a workload of their own, so that they have users at any number of nodes.
work:
  - {kind: apps, groups: [owners, people, temps, guests], apps: [chat], operations: 72, users: 12, final: 0.75}
  - {kind: apps, groups: [liars], apps: [chat], operations: 9}
  - {kind: chat, groups: [owners], operations: 16, channels: 2}
  - {kind: roles, of: [temps], changes: 3, revoke: 1.0, return: 0.5}
  - {kind: apps, groups: [remote], apps: [chat], operations: 24, agents: true, claim: true, final: 0.75}
faults:
  - {kind: partition, groups: [remote, temps, outpost], begin: 8s, end: 14s}
  - {kind: tab-crash, groups: [people], begin: 6s, end: 18s, restart: {least: 200ms, most: 2s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
  - {checker: linearizability, why: the users make no quorum read}
placements:
  - {space: project, on: [beacons, outpost]}
