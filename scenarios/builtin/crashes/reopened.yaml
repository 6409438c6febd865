# This scenario invalidates writes both before and after the state that contains them is cached on disk.
#
# The space has enough content for hosts to keep caches.
# It covers NODE-4, NODE-5, I8.
about: Tabs restart from cached texts and indexes while roles are revoked. The owners who revoke the roles are offline for part of the time.
nodes: 20
duration: 1m
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: regulars, count: 10, role: member, device: laptop, index: true}
work:
  - {kind: graph, groups: [people, regulars], operations: 200, until: 20s}
  - {kind: typing, groups: [owners, regulars], edits: 320}
  - {kind: chat, groups: [owners, regulars], operations: 80}
  - {kind: queries, groups: [regulars], operations: 120}
  - {kind: roles, of: [regulars], changes: 20, revoke: 1.0, return: 1.0}
faults:
  - {kind: tab-crash, groups: [regulars], begin: 24s, end: 58s, times: 3, restart: {least: 300ms, most: 1s}}
  - {kind: offline, groups: [owners], begin: 5s, end: 15s}
  - {kind: offline, groups: [owners], begin: 18s, end: 38s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
