# This scenario gives most hosts a device, since parsing needs one. Ingestion has no rules of its own, so the Byzantine member attacks the
# links between documents and other elements.
#
# A host of the first release and one of node release 3 give the space charter version 1. They must pass on what they cannot read, and the
# second must read it once a crash has upgraded it. A Byzantine member attacks the rules of the applications.
# It covers INGEST-1, VER-4, APP, NODE-3.
about: Users ingest HTML and DOCX files, some of them broken. A file must give the same document on every host.
nodes: 16
duration: 20s
sample: 4s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, kernel: newest, role: member, device: laptop}
  - {name: remote, count: 3, kernel: newest, role: member, device: laptop}
  - {name: temps, count: 2, kernel: newest, role: member, device: laptop}
  - {name: guests, count: 1, kernel: newest, role: guest, device: laptop}
  - {name: old, count: 1, build: v0.1, role: member}
  - {name: former, count: 1, kernel: 3, then: newest, role: member}
  - {name: liars, count: 1, all: true, role: member, liar: {kind: rule-breaker, app: links}}
work:
  - {kind: apps, groups: [owners, people, remote, temps, guests], apps: [ingest], operations: 48, users: 24, agents: true, claim: true}
  - {kind: apps, groups: [liars], apps: [ingest], operations: 6}
  - {kind: chat, groups: [owners, old, former], operations: 16, channels: 2}
  - {kind: roles, of: [temps], changes: 3, revoke: 1.0, return: 0.5}
faults:
  - {kind: partition, groups: [remote, temps], begin: 8s, end: 14s}
  - {kind: tab-crash, groups: [people, former], begin: 6s, end: 18s, restart: {least: 200ms, most: 2s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
