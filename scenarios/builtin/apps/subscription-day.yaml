# This scenario has admins sell access to users without a role, who work in all applications while it lasts. It ends by the timekeepers, by
# an epoch or by a revocation. The admins and their customers are few, so that all know each other. The admins also admit applicants by
# invitations.
#
# The group "outpost" is cut off with the remote users, whose work therefore arrives after the other two beacons have certified checkpoints
# without it. Only the texts whose authors ask for the reply final are cases of kept/final-text-shown. A Byzantine member attacks the rules
# of the applications.
# It covers APP-SUB, I21, APP, NODE-3.
about: Admins sell plans and give temporary access. Its end must show at once in every application.
nodes: 19
duration: 20s
sample: 4s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, kernel: newest, role: member}
  - {name: remote, count: 3, kernel: newest, role: member, device: laptop}
  - {name: temps, share: 0.09375, kernel: newest, role: member} # two hosts, but one in a smaller run, which needs the room for a beacon
  - {name: guests, count: 1, kernel: newest, role: guest}
  - {name: liars, count: 1, all: true, role: member, liar: {kind: rule-breaker, app: subscription}}
  - {name: beacons, count: 2, kernel: newest, all: true, beacon: true}
  - {name: outpost, count: 1, kernel: newest, all: true, beacon: true}
  - {name: admins, count: 1, kernel: newest, role: admin}
  - {name: subscribers, count: 4, kernel: newest}
work:
  # The next workload has the admins, and makes the claims.
  - {kind: apps, groups: [owners, people, remote, temps, guests], apps: [subscription], operations: 48, users: 24, final: 0.75}
  - {kind: apps, groups: [liars], apps: [subscription], operations: 6}
  - {kind: chat, groups: [owners], operations: 16, channels: 2}
  - {kind: roles, of: [temps], changes: 3, revoke: 1.0, return: 0.5}
  - {kind: apps, groups: [owners, admins, subscribers, guests], apps: [subscription], operations: 130, claim: true}
  - {kind: apps, groups: [owners, subscribers], operations: 80, final: 0.75}
  - {kind: apps, groups: [owners, admins, guests], apps: [invitations], operations: 60}
faults:
  - {kind: partition, groups: [remote, temps, outpost], begin: 8s, end: 14s}
  - {kind: tab-crash, groups: [people], begin: 6s, end: 18s, restart: {least: 200ms, most: 2s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
  - {checker: linearizability, why: the users make no quorum read}
placements:
  - {space: project, on: [beacons, outpost]}
charters:
  - {space: project, timekeepers: [beacons, outpost]}
