# Some of the edits that this build would merge have no effect.
# It covers VER-3, SEC-1, I27.
about: Edits of sealed messages are concurrent, revoked or forged. Readers must merge the effective ones, also after a restart.
nodes: 16
duration: 18s
sample: 2s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, kernel: newest, role: member}
  - {name: moderators, count: 3, kernel: newest, role: admin}
  - {name: readers, count: 3, kernel: newest, role: member, device: laptop}
  - {name: liars, count: 1, all: true, role: member, liar: {kind: rule-breaker}}
work:
  - {kind: edits, groups: [people, moderators], operations: 140, users: 2, merged: true}
  - {kind: chat, groups: [readers, liars], operations: 40, watch: true}
  - {kind: roles, of: [moderators], changes: 6, revoke: 1.0, return: 0.5}
faults:
  - {kind: partition, groups: [moderators], begin: 7s, end: 12s}
  - {kind: tab-crash, groups: [readers], begin: 12s, end: 17s, restart: {least: 200ms, most: 1s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
charters:
  - {space: project, sealed: shared}
