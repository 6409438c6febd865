# This scenario has a group for each pair of three spaces. So in every space, some members can follow a link and others cannot.
# It covers SEC-1, VER-4.
about: >-
  Users link three sealed spaces, of which no host has all. Through partitions and beside old hosts, a link shows a title only to those who
  may read it.
nodes: 13
duration: 24s
network: {jitter: 0.2, loss: 0.005}
spaces: [project, guild, board]
groups:
  - {name: leads, count: 1, spaces: [project, guild], all: true, role: owner}
  - {name: chairs, count: 1, spaces: [board, project], all: true, role: owner}
  - {name: people, spaces: [project, guild], all: true, role: member, device: laptop}
  - {name: elders, count: 2, spaces: [guild, board], all: true, role: member, device: laptop}
  - {name: directors, count: 2, spaces: [board, project], all: true, role: member}
  - {name: temps, count: 1, spaces: [project, guild], all: true, role: member}
  - {name: old, count: 1, build: v0.6, spaces: [project, guild], all: true, role: member}
  - {name: old-elders, count: 1, build: v0.6, spaces: [guild, board], all: true, role: member}
work:
  - {kind: crosslinks, operations: 160, users: 16, agents: true, claim: true}
  - {kind: roles, by: [leads], of: [temps], changes: 1, revoke: 1.0}
faults:
  - {kind: partition, groups: [elders, old-elders, temps], begin: 6s, end: 11s}
  - {kind: partition, share: 0.4, begin: 14s, end: 19s}
  - {kind: tab-crash, groups: [directors], begin: 8s, end: 20s, restart: {least: 200ms, most: 1s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
charters:
  - {space: project, sealed: shared}
  - {space: guild, sealed: shared}
  - {space: board, sealed: shared}
