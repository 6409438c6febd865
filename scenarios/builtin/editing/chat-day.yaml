# This scenario has many clients write in many channels and watch them.
# It covers APP-CHAT, TASK-4.
about: Clients chat in threads, watch channels and submit compute tasks. There are two spaces with several channels each.
nodes: 60
duration: 40s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
spaces: [project, guild]
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member, device: laptop}
  - {name: old, share: 0.15, kernel: 1, role: member, device: phone}
  - {name: moderators, count: 4, role: admin}
work:
  - {kind: chat, groups: [owners, people, old], operations: 300, channels: 3, watch: true, rename: 0.08}
  - {kind: chat, groups: [moderators], operations: 48, rename: 0.5, moderate: true}
  - {kind: compute, givers: [people], tasks: 12, withdraw: 0.3}
