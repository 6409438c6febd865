# This scenario has only hosts that know charter version 3. A partition divides the admins, who use the same invitations.
# It covers APP-SUB.
about: Users link devices and leave, and the owners hand over. Invitations admit no more than they should.
nodes: 16
duration: 24s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 1, kernel: newest, role: owner, device: laptop}
  - {name: people, kernel: newest, role: member}
  - {name: users, count: 2, kernel: newest, role: member, device: laptop}
  - {name: phones, count: 3, kernel: newest, device: laptop}
  - {name: leavers, count: 1, kernel: newest, role: member, device: laptop}
  - {name: heirs, count: 2, kernel: newest, role: admin, device: laptop}
  - {name: beacons, count: 3, kernel: newest, all: true, beacon: true}
work:
  - kind: membership
    users: [users]
    devices: [phones]
    removed: 0.6
    strays: true
    leavers: [leavers]
    owners: [owners]
    heirs: [heirs]
    resign: true
    leave_final: true
  - {kind: apps, groups: [owners, heirs, users, phones, leavers], operations: 120, tokens: true}
  - {kind: apps, groups: [users, phones], apps: [chat, messenger], operations: 100, tokens: true}
  - {kind: apps, groups: [owners, heirs], apps: [invitations], operations: 60}
faults:
  - {kind: partition, groups: [heirs, phones], begin: 13s, end: 20s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
placements:
  - {space: project, on: [beacons]}
