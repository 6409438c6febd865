name: tasks-on-a-full-disk
about: Users chat while their full disks refuse private tasks. A message whose commit aborts behind a task's must be retried.
duration: 14s
spaces: [project]
groups:
  - {name: owners, count: 2, role: owner}
  - {name: requesters, count: 2, role: member}
  - {name: workers, count: 4, role: member, device: laptop}
  - {name: beacons, count: 1, beacon: true}
# The beacon gives all receipts, so the requesters have promised nothing and can always evict.
placements:
  - {space: project, "on": [beacons], beacons: 1}
work:
  - {kind: chat, groups: [owners, workers], operations: 200}
  - {kind: chat, groups: [requesters], operations: 60}
  - {kind: tasks, workers: [workers], requesters: [requesters], tasks: 400, size: 400, kernels: [prefixsum.u32], deadline: 1m}
faults:
  - {kind: full-disk, groups: [requesters], begin: 7s, end: 10s}
